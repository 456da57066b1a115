// Static members that came back and were handed the share of their earlier life, without a
// rebalance. Where that life had shared the partitions out before it knew of any, nobody ever reads
// them. Source: K-GRP-15.
#pragma once

#include <map>
#include <string>

#include "models/broker/group_facts.h"
#include "models/client/facts.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

class InheritedShares {
 public:
  static constexpr bool is_selective = true;

  void on_fact(const sim::TraceEvent& event) {
    event.subscribe_to<sim::NodeStarted, kafka::GroupAssigned, kafka::GroupStateChanged,
                       kafka::client::PartitionsAssigned>();
    if (const auto* started = event.as<sim::NodeStarted>()) {
      if (started->life > 1) restarts_[started->node] = event.id;
    } else if (const auto* shared = event.as<kafka::GroupAssigned>()) {
      auto& group = groups_[shared->group];
      group = {.shared = event.id};
      for (const auto& share : shared->shares)
        group.has_partitions = group.has_partitions || !share.partitions.empty();
    } else if (const auto* changed = event.as<kafka::GroupStateChanged>()) {
      // Only a KIP-848 group has members and no leader. Its coordinator watches the topics.
      if (changed->leader.empty() && !changed->members.empty())
        groups_[changed->group].has_partitions = true;
    } else if (const auto* owned = event.as<kafka::client::PartitionsAssigned>()) {
      auto& group = groups_[owned->group];
      group.has_partitions = group.has_partitions || !owned->partitions.empty();
      group.is_inherited = group.shared < restarts_[std::string(event.node_name)];
    }
  }

  /// Whether the group lives on with an inherited assignment that has no partition at all.
  bool are_empty(const std::string& group) const {
    const auto found = groups_.find(group);
    return found != groups_.end() && found->second.is_inherited && !found->second.has_partitions;
  }

 private:
  struct Group {
    sim::EventId shared{};  // when its last rebalance ended
    bool has_partitions = false;
    bool is_inherited = false;
  };
  std::map<std::string, Group> groups_;
  std::map<std::string, sim::EventId> restarts_;  // the last, by machine
};

}  // namespace logquake::scenario
