#include "scenarios/kafka/views/committed_offsets.h"

#include <algorithm>

#include "models/broker/group_facts.h"
#include "models/protocol/internal_topics.h"

namespace logquake::scenario {
namespace {

/// A new coordinator may lack commits. One that it has but nobody acknowledged does not count.
void keep_only_loaded(std::map<std::string, CommittedOffsets::ByPartition>& committed,
                      const kafka::GroupsLoaded& fact, const ClusterView& cluster) {
  const auto partitions = std::ranges::count_if(cluster.partitions(), [](const auto& each) {
    return each.first.topic == kafka::offsets_topic;
  });
  if (partitions == 0) return;
  for (auto& [group, offsets] : committed) {
    const auto home = kafka::offsets_partition(group, static_cast<std::int32_t>(partitions));
    if (fact.partition != home) continue;
    for (auto& [partition, offset] : offsets) {
      std::int64_t left = -1;
      for (const auto& each : fact.loaded) {
        if (each.group == group && each.partition == partition)
          left = std::max(left, each.offset.value());
      }
      offset = std::min(offset, left);
    }
  }
}

}  // namespace

void CommittedOffsets::on_fact(const sim::TraceEvent& event, const ClusterView& cluster) {
  if (const auto* commit = event.as<kafka::OffsetCommitted>()) {
    committed_[commit->group][commit->partition] = commit->offset.value();
  } else if (const auto* expired = event.as<kafka::OffsetExpired>()) {
    committed_[expired->group].erase(expired->partition);
  } else if (const auto* deleted = event.as<kafka::OffsetDeleted>()) {
    committed_[deleted->group].erase(deleted->partition);
  } else if (const auto* loaded = event.as<kafka::GroupsLoaded>()) {
    keep_only_loaded(committed_, *loaded, cluster);
  }
}

}  // namespace logquake::scenario
