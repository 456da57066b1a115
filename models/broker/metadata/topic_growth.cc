#include "models/broker/metadata/topic_growth.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/broker/metadata/size_limits.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::kafka {

namespace {

Error misplaced(std::string why) { return {ErrorCode::invalid_replica_assignment, std::move(why)}; }

/// The replicas of the new partitions as they were asked for.
Outcome<std::vector<Replicas>> taken_from(const std::vector<CreatePartitionsAssignment>& wanted,
                                          std::int32_t first, std::size_t added,
                                          std::size_t replicas, const Racks& brokers) {
  std::vector<std::string> unknown;
  std::vector<Replicas> placed;
  for (const auto& entry : wanted) {
    placed.push_back(entry.broker_ids);
    for (const BrokerId id : entry.broker_ids) {
      if (!brokers.contains(id)) unknown.push_back(format("{}", id));
    }
  }
  if (!unknown.empty())
    return misplaced(format("Unknown broker(s) in replica assignment: {}.", joined(unknown)));
  if (placed.size() != added) {
    return misplaced(
        format("Increasing the number of partitions by {} but {} assignments provided.", added,
               placed.size()));
  }
  for (std::size_t i = 0; i < placed.size(); ++i) {
    const auto partition = first + static_cast<std::int32_t>(i);
    const std::set<BrokerId> distinct(placed[i].begin(), placed[i].end());
    if (placed[i].empty())
      return misplaced(
          format("Cannot have replication factor of 0 for partition id {}.", partition));
    if (distinct.size() != placed[i].size()) {
      return misplaced(format(
          "Duplicate brokers not allowed in replica assignment for partition id {}.", partition));
    }
  }
  std::vector<std::string> odd;
  std::vector<std::string> factors;
  for (std::size_t i = 0; i < placed.size(); ++i) {
    if (placed[i].size() == replicas) continue;
    odd.push_back(format("{}", first + static_cast<std::int32_t>(i)));
    factors.push_back(format("{}", placed[i].size()));
  }
  if (odd.empty()) return placed;
  return misplaced(
      format("Inconsistent replication factor between partitions, partition 0 has {} while "
             "partitions [{}] have replication factors [{}], respectively.",
             replicas, joined(odd), joined(factors)));
}

}  // namespace

Outcome<TopicAssignment> grown(const TopicAssignment& existing, const CreatePartitionsTopic& wanted,
                               const Racks& brokers) {
  if (!existing.adding.empty() || !existing.removing.empty()) {
    return Error{
        ErrorCode::reassignment_in_progress,
        format("A partition reassignment is in progress for the topic '{}'.", wanted.name)};
  }
  const auto before = static_cast<std::int32_t>(existing.partitions.size());
  if (wanted.count < before) {
    return Error{ErrorCode::invalid_partitions,
                 format("Topic currently has {} partitions, which is higher than the requested {}.",
                        before, wanted.count)};
  }
  if (wanted.count == before) {
    return Error{ErrorCode::invalid_partitions, format("Topic already has {} partitions.", before)};
  }
  if (auto fits = check_partitions_of_topic(wanted.count); !fits) return fits.error();
  const auto& first = existing.partitions.begin()->second;
  const auto added = wanted.count - before;
  Outcome<std::vector<Replicas>> placed = std::vector<Replicas>();
  if (wanted.assignments) {
    placed = taken_from(*wanted.assignments, before, static_cast<std::size_t>(added), first.size(),
                        brokers);
  } else {
    // As if the topic had been made with them, beginning where its first partition leads.
    const auto leader = brokers.lower_bound(first.front());
    const auto start = leader == brokers.end()
                           ? 0
                           : static_cast<std::size_t>(std::distance(brokers.begin(), leader));
    placed = place_replicas(brokers,
                            {added, static_cast<std::int32_t>(first.size()), start, start, before});
  }
  if (!placed) return placed.error();
  TopicAssignment after = existing;
  for (std::int32_t i = 0; i < added; ++i)
    after.partitions[before + i] = (*placed)[static_cast<std::size_t>(i)];
  return after;
}

}  // namespace logquake::kafka
