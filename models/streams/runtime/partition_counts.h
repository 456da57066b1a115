// How many partitions an application's own topics get, and so how many tasks there are. Source:
// S-APP-4, S-NAM-4, S-ASG-5, S-JOI-1.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "models/streams/topology/topology.h"

namespace logquake::streams {

struct PartitionCounts {
  std::map<std::string, std::int32_t> of_topics{};  // by their names in the topology
  std::vector<std::int32_t> tasks{};                // of each sub-topology
  /// Joined topics that differ, where nobody looks: "left has 2, right has 3".
  std::vector<std::string> unnoticed{};
};

/// `sources` has every topic that is read and not internal. Errors: invalid_argument (topics are not
/// co-partitioned).
Result<PartitionCounts> count_partitions(const Topology& topology,
                                         std::map<std::string, std::int32_t> sources);

}  // namespace logquake::streams
