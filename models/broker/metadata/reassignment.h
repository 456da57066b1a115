// A partition that moves to other brokers: who is to have it in the end, and who still has it until
// then. Pure. Source: K-REP-43, K-OPS-20 to 26; Kafka 3.7, ReplicaAssignment.
#pragma once

#include <optional>
#include <span>

#include "models/broker/metadata/cluster_metadata.h"
#include "models/protocol/ids.h"

namespace logquake::kafka {

/// Of T (the target) and R (the replicas as they were): T and what is left of R behind it.
struct ReplicaAssignment {
  Replicas replicas;
  Replicas adding;    // T without R
  Replicas removing;  // R without T
  bool operator==(const ReplicaAssignment&) const = default;

  bool is_moving() const { return !adding.empty() || !removing.empty(); }
  Replicas origin() const;
  Replicas target() const;
  /// On the way to `target`, wherever it was on the way to before.
  ReplicaAssignment moved_to(const Replicas& target) const;
};

/// Without replicas where there is no such partition.
ReplicaAssignment assignment_of(const TopicAssignment& topic, std::int32_t partition);
void assign(TopicAssignment& topic, std::int32_t partition, const ReplicaAssignment& assignment);

/// Those of `replicas` that are not in `others`.
Replicas replicas_without(const Replicas& replicas, const Replicas& others);
/// Whether all that are to have the partition have caught up.
bool has_arrived(const ReplicaAssignment& assignment, const LeaderAndIsr& state);
/// What follows when it has: one of `target` leads, the first that is alive and in sync if nobody
/// does already. Nothing where nobody can. The leader epoch is one higher in any case.
std::optional<LeaderAndIsr> state_after_arrival(const LeaderAndIsr& current, const Replicas& target,
                                                std::span<const BrokerId> live);
/// The ISR without those who lose the partition, under a new leader epoch; nothing where none of
/// them is in it, or nobody else.
std::optional<LeaderAndIsr> state_without(const LeaderAndIsr& current, const Replicas& leaving);

}  // namespace logquake::kafka
