#include "models/streams/runtime/partition_counts.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::streams {

Result<PartitionCounts> count_partitions(const Topology& topology,
                                         std::map<std::string, std::int32_t> sources) {
  PartitionCounts counts{std::move(sources)};
  auto& of = counts.of_topics;
  const auto parts = topology.sub_topologies();
  const auto& internal = topology.internal_topics();
  const auto most_of = [&of](const std::set<std::string>& topics) {
    std::int32_t most = 0;
    for (const auto& topic : topics) most = std::max(most, of[topic]);
    return most;
  };
  for (std::size_t round = 0; round <= parts.size(); ++round) {
    for (const auto& part : parts) {
      for (const auto& sink : part.sinks) {
        const auto asked = internal.find(sink);
        if (asked == internal.end() || of[sink] > 0) continue;
        of[sink] = asked->second > 0 ? asked->second : most_of(part.sources);
      }
    }
  }
  for (const auto& group : topology.copartitioned()) {
    std::set<std::int32_t> fixed;
    std::vector<std::string> told;
    for (const auto& topic : group) {
      if (internal.contains(topic) && internal.at(topic) == 0) continue;
      fixed.insert(of[topic]);
      told.push_back(format("{} has {}", topic, of[topic]));
    }
    if (fixed.size() > 1 && !internal.empty())
      return Error{ErrorCode::invalid_argument, "Topics not co-partitioned: " + joined(told)};
    if (fixed.size() > 1) counts.unnoticed.push_back(joined(told));
    const auto count = fixed.empty() ? most_of(group) : *fixed.begin();
    for (const auto& topic : group) {
      if (internal.contains(topic)) of[topic] = count;
    }
  }
  for (const auto& part : parts) counts.tasks.push_back(most_of(part.sources));
  return counts;
}

}  // namespace logquake::streams
