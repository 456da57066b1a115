#include "scenarios/kafka/views/reader_positions.h"

#include <algorithm>

#include "models/broker/group_facts.h"
#include "models/client/facts.h"
#include "models/groups/removal_reasons.h"
#include "models/protocol/internal_topics.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

namespace client = kafka::client;

void ReaderPositions::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<client::RecordDelivered, client::PositionSet, client::PartitionsAssigned,
                     client::PartitionsRevoked, sim::NodeCrashed, sim::NodeLostPower,
                     sim::NodeExited, kafka::OffsetCommitted, kafka::OffsetExpired,
                     kafka::OffsetDeleted, kafka::GroupStateChanged, kafka::GroupMemberRemoved,
                     sim::FaultStruck>();
  namespace client = kafka::client;
  const auto move = [&](const auto& fact, kafka::Offset position) {
    const auto found = readers_.find({fact.group, fact.partition});
    if (found == readers_.end() || found->second.node != event.node_name) return;
    found->second.position = position;
    found->second.changed = event.at;
  };
  if (const auto* delivered = event.as<client::RecordDelivered>()) {
    move(*delivered, delivered->offset + 1);
  } else if (const auto* set = event.as<client::PositionSet>()) {
    move(*set, set->offset);
    groups_[set->group].has_read = true;
  } else if (const auto* assigned = event.as<client::PartitionsAssigned>()) {
    // A new coordinator loads a stable group without a state change.
    groups_[assigned->group].is_rebalancing = false;
    for (auto& [key, reader] : readers_) {
      if (key.first == assigned->group && reader.node == event.node_name)
        reader.is_node_awaited = false;
    }
    for (const auto& partition : assigned->partitions) {
      auto& reader = readers_.of(assigned->group, partition);
      // An eager member revokes everything in each rebalance, and keeps the positions that it gets back.
      if (reader.member != assigned->member) reader.position.reset();
      reader = {std::string(event.node_name),
                assigned->member,
                true,
                false,
                reader.position,
                reader.committed,
                event.at};
    }
  } else if (const auto* revoked = event.as<client::PartitionsRevoked>()) {
    for (const auto& partition : revoked->partitions) {
      auto& reader = readers_.of(revoked->group, partition);
      if (reader.node != event.node_name || (reader.member != revoked->member && !revoked->is_lost))
        continue;
      reader.is_owned = false;
      reader.is_node_awaited = true;
      reader.changed = event.at;
    }
  } else if (const auto lost = machine_lost(event); !lost.empty()) {
    for (auto& [key, reader] : readers_) {
      if (reader.node == lost && (reader.is_owned || reader.is_node_awaited))
        reader = {lost, {}, false, true, std::nullopt, reader.committed, event.at};
    }
  } else {
    on_coordinator_fact(event);
  }
}

void ReaderPositions::on_coordinator_fact(const sim::TraceEvent& event) {
  const auto forget_commit = [this](const std::string& group,
                                    const kafka::TopicPartition& partition) {
    const auto found = readers_.find({group, partition});
    if (found != readers_.end()) found->second.committed.reset();
  };
  if (const auto* commit = event.as<kafka::OffsetCommitted>()) {
    const auto found = readers_.find({commit->group, commit->partition});
    if (found != readers_.end()) found->second.committed = commit->offset;
  } else if (const auto* expired = event.as<kafka::OffsetExpired>()) {
    forget_commit(expired->group, expired->partition);
  } else if (const auto* deleted = event.as<kafka::OffsetDeleted>()) {
    forget_commit(deleted->group, deleted->partition);
  } else if (const auto* changed = event.as<kafka::GroupStateChanged>()) {
    auto& group = groups_[changed->group];
    group.is_rebalancing =
        changed->to != "Stable" && changed->to != "Empty" && changed->to != "Dead";
    group.has_changed_members =
        group.has_changed_members || (group.has_read && group.is_rebalancing);
  } else if (const auto* removed = event.as<kafka::GroupMemberRemoved>()) {
    groups_[removed->group].has_changed_members = true;
    for (auto& [key, reader] : readers_) {
      if (key.first != removed->group || reader.member != removed->member) continue;
      reader.is_owned = false;
      reader.is_node_awaited = removed->why != kafka::removal_reasons::left;
      reader.changed = event.at;
    }
  } else if (event.as<sim::FaultStruck>() != nullptr) {
    has_had_faults_ = true;
  }
}

void ReaderPositions::healed(const std::set<std::string>& gone, Instant now) {
  gone_ = gone;
  healed_ = now;
}

bool ReaderPositions::may_read_more(const ClusterView& view, const CleanHistory& history,
                                    Instant now) const {
  const bool may_have_lost_offsets =
      has_had_faults_ && std::ranges::any_of(view.partitions(), [&history](const auto& each) {
        return each.first.topic == kafka::offsets_topic && history.excuse(each.first) != nullptr;
      });
  return std::any_of(readers_.begin(), readers_.end(), [&](const auto& entry) {
    const auto& name = entry.first.second;
    const auto partition = view.partitions().find(name);
    const auto group = groups_.find(entry.first.first);
    if (partition == view.partitions().end() || group == groups_.end() ||
        ignored_.contains(group->first))
      return false;
    const auto& state = partition->second;
    // With acks=0 or 1, no producer waits until followers have made its records readable.
    if (state.log_end > state.high_watermark && !gone_.contains(broker_node(state.leader)))
      return true;
    // A position beyond the end is about to be reset, or rewound to the truncation.
    const auto is_end = [&](const std::optional<kafka::Offset>& offset) {
      const auto start = std::max(offset.value_or(kafka::Offset{}), state.log_start);
      return (offset || state.high_watermark <= state.log_start) &&
             start <= std::max(state.log_end, state.high_watermark) &&
             view.transactions().next_visible(name, start) >= state.high_watermark;
    };
    const Reader& reader = entry.second;
    const bool is_committed =
        is_end(reader.committed) && !may_have_lost_offsets && history.excuse(name) == nullptr;
    return may_read_more(reader, group->second, is_end(reader.position), is_committed, now);
  });
}

bool ReaderPositions::may_read_more(const Reader& reader, const Group& group, bool is_at_end,
                                    bool is_committed, Instant now) const {
  // The default session.timeout.ms and a heartbeat. By then a member has noticed a dead connection,
  // and the coordinator a dead member.
  constexpr Duration quiet = 50s;
  const bool is_gone = gone_.contains(reader.node);
  if (reader.is_owned && !is_gone && !is_at_end) return true;
  if (is_committed) return false;
  if (!is_gone && (reader.is_node_awaited || group.is_rebalancing)) return true;
  if (!has_had_faults_ && !group.has_changed_members) return false;
  return now < std::max(healed_, reader.changed) + quiet;
}

}  // namespace logquake::scenario
