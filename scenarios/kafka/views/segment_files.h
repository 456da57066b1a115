// A partition's segment files, as a checker finds them on a broker's disk.
#pragma once

#include <map>
#include <string>

#include "models/broker/log/segment.h"
#include "sim/disk/disk.h"

namespace logquake::scenario {

using SegmentFiles = std::map<kafka::Offset, sim::FileState>;  // by base offset

inline SegmentFiles segment_files_in(const sim::Disk& disk, const std::string& folder) {
  SegmentFiles segments;
  for (const auto& file : disk.inspect_all(folder + '/')) {
    if (const auto base = kafka::Segment::parse_file_name(file.path.substr(folder.size() + 1)))
      segments.emplace(*base, file);
  }
  return segments;
}

}  // namespace logquake::scenario
