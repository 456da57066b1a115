#include "models/broker/kraft/partition_change.h"

#include <algorithm>

namespace logquake::kafka::kraft {

namespace {

bool can_complete(const PartitionChange& change) {
  const auto& move = change.assignment;
  const auto target = move.target();
  const auto lagging = replicas_without(target, change.isr);
  if (!move.is_moving() || !replicas_without(move.adding, change.isr).empty() || lagging == target)
    return false;
  return lagging.empty() || move.removing.size() <= move.adding.size() || change.ends_moves_early;
}

void update_elr(const PartitionChange& change, PartitionRecord& next) {
  next.elr.clear();
  if (!change.has_elr || next.isr.size() >= change.min_isr) return;
  for (const BrokerId id : next.replicas) {
    if ((has(change.before.elr, id) || has(change.before.isr, id)) && !has(next.isr, id) &&
        id != change.unclean_broker)
      next.elr.push_back(id);
  }
}

void elect_leader(const PartitionChange& change, PartitionRecord& next) {
  const auto first_of = [&](const Replicas& candidates) {
    const auto found = std::ranges::find_if(next.replicas, [&](BrokerId id) {
      return has(candidates, id) && change.state.is_active(id);
    });
    next.leader = found == next.replicas.end() ? no_broker : *found;
    return next.leader != no_broker;
  };
  const BrokerId preferred = next.replicas.front();
  if (change.elects_preferred && has(next.isr, preferred) && first_of({preferred})) return;
  if ((has(next.isr, change.before.leader) && first_of({change.before.leader})) ||
      first_of(next.isr))
    return;
  if (next.isr.empty() && first_of(next.elr)) {
    next.isr = {next.leader};
    return update_elr(change, next);
  }
  if (!next.isr.empty() || !next.elr.empty() || !first_of({next.last_known_leader}))
    next.is_unclean = change.allows_unclean && first_of(next.replicas);
  if (next.leader == no_broker) return;
  next.isr = {next.leader};
  next.elr.clear();
}

}  // namespace

std::optional<PartitionRecord> PartitionChange::result() const {
  PartitionRecord next = before;
  const auto move =
      can_complete(*this) ? ReplicaAssignment{assignment.target(), {}, {}} : assignment;
  next.replicas = move.replicas;
  next.adding = move.adding;
  next.removing = move.removing;
  next.isr = isr;
  next.is_unclean = false;
  std::erase_if(next.isr, [&](BrokerId id) { return !has(next.replicas, id); });
  update_elr(*this, next);
  elect_leader(*this, next);
  if (next.isr.empty() && !has_elr) next.isr = before.isr;
  if (next.leader != no_broker) {
    next.last_known_leader = no_broker;
  } else if (has_elr && before.leader != no_broker) {
    next.last_known_leader = before.leader;
  }
  auto unchanged = before;
  unchanged.is_unclean = false;
  if (next == unchanged) return std::nullopt;
  if (next.leader != before.leader || !replicas_without(before.replicas, next.replicas).empty())
    ++next.leader_epoch;
  ++next.partition_epoch;
  return next;
}

}  // namespace logquake::kafka::kraft
