#include "scenarios/kafka/views/redeliveries.h"

#include <algorithm>

#include "models/broker/facts.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

void Redeliveries::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<kafka::client::RecordDelivered, kafka::client::OffsetCommitted,
                     kafka::client::PositionSet, kafka::client::PartitionsAssigned,
                     kafka::LeaderElected, sim::NodeLostPower, sim::NodeLostDisk>();
  if (may_lose_commits_) return;
  if (const auto* given = event.as<kafka::client::RecordDelivered>()) {
    if (given->group.empty()) return;
    Reader& reader = readers_[{event.node, given->client, given->partition}];
    if (given->offset < reader.committed && !rewinding_.contains(given->group))
      found_.emplace(given->group, given->partition, given->offset);
    reader.delivered = std::max(reader.delivered, given->offset + 1);
  } else if (const auto* commit = event.as<kafka::client::OffsetCommitted>()) {
    Reader& reader = readers_[{event.node, commit->client, commit->partition}];
    reader.committed = std::min(commit->offset, reader.delivered);
  } else if (const auto* set = event.as<kafka::client::PositionSet>()) {
    if (set->why != "seek") readers_.erase({event.node, set->client, set->partition});
  } else if (const auto* assigned = event.as<kafka::client::PartitionsAssigned>()) {
    for (const auto& partition : assigned->partitions)
      readers_.erase({event.node, assigned->client, partition});
  } else if (const auto* elected = event.as<kafka::LeaderElected>()) {
    may_lose_commits_ = elected->unclean;
  } else if (const auto* dark = event.as<sim::NodeLostPower>()) {
    may_lose_commits_ = dark->node.starts_with("broker-");
  } else if (event.as<sim::NodeLostDisk>() != nullptr) {
    may_lose_commits_ = true;
  }
}

bool Redeliveries::has_any(const std::string& group) const {
  return std::ranges::any_of(found_, [&](const auto& each) { return std::get<0>(each) == group; });
}

}  // namespace logquake::scenario
