#include "models/broker/metadata/reassignment.h"

#include <algorithm>
#include <iterator>

namespace logquake::kafka {

namespace {

bool is_among(std::span<const BrokerId> brokers, BrokerId broker) {
  return std::ranges::find(brokers, broker) != brokers.end();
}

}  // namespace

Replicas replicas_without(const Replicas& replicas, const Replicas& others) {
  Replicas rest;
  std::ranges::copy_if(replicas, std::back_inserter(rest),
                       [&others](BrokerId id) { return !is_among(others, id); });
  return rest;
}

Replicas ReplicaAssignment::origin() const { return replicas_without(replicas, adding); }
Replicas ReplicaAssignment::target() const { return replicas_without(replicas, removing); }

ReplicaAssignment ReplicaAssignment::moved_to(const Replicas& target) const {
  const auto before = origin();
  ReplicaAssignment moved{.replicas = target,
                          .adding = replicas_without(target, before),
                          .removing = replicas_without(before, target)};
  std::ranges::copy(moved.removing, std::back_inserter(moved.replicas));
  return moved;
}

ReplicaAssignment assignment_of(const TopicAssignment& topic, std::int32_t partition) {
  const auto of = [partition](const std::map<std::int32_t, Replicas>& lists) {
    const auto found = lists.find(partition);
    return found == lists.end() ? Replicas() : found->second;
  };
  return {
      .replicas = of(topic.partitions), .adding = of(topic.adding), .removing = of(topic.removing)};
}

void assign(TopicAssignment& topic, std::int32_t partition, const ReplicaAssignment& assignment) {
  topic.partitions[partition] = assignment.replicas;
  topic.adding.erase(partition);
  topic.removing.erase(partition);
  if (!assignment.adding.empty()) topic.adding[partition] = assignment.adding;
  if (!assignment.removing.empty()) topic.removing[partition] = assignment.removing;
}

bool has_arrived(const ReplicaAssignment& assignment, const LeaderAndIsr& state) {
  return std::ranges::all_of(assignment.target(),
                             [&state](BrokerId id) { return is_among(state.isr, id); });
}

std::optional<LeaderAndIsr> state_after_arrival(const LeaderAndIsr& current, const Replicas& target,
                                                std::span<const BrokerId> live) {
  const auto may_lead = [&](BrokerId id) {
    return is_among(live, id) && is_among(current.isr, id);
  };
  LeaderAndIsr next = current;
  next.leader_epoch = current.leader_epoch + 1;
  if (is_among(target, current.leader) && is_among(live, current.leader)) return next;
  const auto heir = std::ranges::find_if(target, may_lead);
  if (heir == target.end()) return std::nullopt;
  next.leader = *heir;
  return next;
}

std::optional<LeaderAndIsr> state_without(const LeaderAndIsr& current, const Replicas& leaving) {
  LeaderAndIsr next = current;
  next.isr = replicas_without(current.isr, leaving);
  if (next.isr.empty() || next.isr.size() == current.isr.size()) return std::nullopt;
  next.leader_epoch = current.leader_epoch + 1;
  return next;
}

}  // namespace logquake::kafka
