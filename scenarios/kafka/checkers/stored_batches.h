// What a coordinator has to load, read from its disk.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/protocol/wire/record_batch.h"
#include "scenarios/kafka/views/segment_files.h"
#include "sim/node.h"

namespace logquake::scenario {

/// Nothing if the log is damaged or in the middle of a compaction.
inline std::optional<std::vector<kafka::wire::RecordBatch>> stored_batches(
    const sim::Node* broker, const std::string& folder) {
  if (broker == nullptr || folder.empty()) return std::nullopt;
  const auto& disk = broker->disk();
  for (const auto& file : disk.inspect_all(folder + '/')) {
    if (file.path.ends_with(".swap")) return std::nullopt;
  }
  std::vector<kafka::wire::RecordBatch> batches;
  for (const auto& [base, file] : segment_files_in(disk, folder)) {
    const auto bytes = disk.peek(file.path, 0, file.size);
    const auto views = kafka::wire::split(bytes);
    if (!views || views->leftover > 0) return std::nullopt;
    for (const auto& view : views->batches) {
      auto batch = kafka::wire::decode(view.bytes);
      if (!batch ||
          (!batches.empty() && batch->header.base_offset <= batches.back().header.last_offset()))
        return std::nullopt;
      batches.push_back(std::move(*batch));
    }
  }
  return batches;
}

}  // namespace logquake::scenario
