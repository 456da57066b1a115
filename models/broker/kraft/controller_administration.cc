// Topics, settings, elections and reassignments at the KRaft controller. Source: K-KR-40, K-REP-43, 66, 67.
#include <algorithm>
#include <string>

#include "models/broker/kraft/active_controller.h"
#include "models/broker/metadata/topic_growth.h"
#include "sim/base/format.h"

namespace logquake::kafka::kraft {

ControllerReply ActiveController::add_partitions(MetadataBatch records) {
  for (auto& partition : records.partitions) {
    for (const BrokerId id : partition.replicas) {
      if (state_.broker(id) == nullptr)
        return {ErrorCode::invalid_replica_assignment,
                format("The manual partition assignment includes broker {}, but no such broker is "
                       "registered.",
                       id)};
      if (state_.is_active(id)) partition.isr.push_back(id);
    }
    if (partition.isr.empty())
      return {ErrorCode::invalid_replication_factor,
              "All brokers of the assignment are currently fenced."};
    partition.leader = partition.isr.front();
  }
  write(records);
  return {};
}

ControllerReply ActiveController::handle(const CreateTopic& request) {
  if (state_.topics.contains(request.topic.name))
    return {ErrorCode::topic_already_exists,
            format("Topic '{}' already exists.", request.topic.name)};
  return add_partitions(
      {.topics = {request.topic}, .configs = {request.config}, .partitions = request.partitions});
}

ControllerReply ActiveController::handle(const DeleteTopic& request) {
  if (state_.topics.contains(request.topic)) write(MetadataBatch{.topics = {{request.topic}}});
  return {};
}

ControllerReply ActiveController::handle(const GrowTopic& request) {
  const std::string& name = request.wanted.name;
  if (!state_.topics.contains(name)) return {ErrorCode::unknown_topic_or_partition};
  TopicAssignment existing;
  for (const auto& [id, partition] : state_.partitions) {
    if (id.topic == name) existing.partitions[id.partition] = partition.assignment().target();
  }
  const auto all = grown(existing, request.wanted, state_.placeable(existing.partitions[0].size()));
  if (!all) return {all.error().code, all.error().message};
  MetadataBatch records;
  for (const auto& [index, replicas] : all->partitions) {
    if (!existing.partitions.contains(index) && !request.validate_only)
      records.partitions.push_back({name, index, replicas});
  }
  return add_partitions(std::move(records));
}

ControllerReply ActiveController::handle(const ReadConfig& request) {
  return {.config = ConfigRecord::of(request.entity, state_.settings_at(request.entity))};
}

ControllerReply ActiveController::handle(const ConfigRecord& request) {
  const std::string min_isr = "min.insync.replicas";
  const std::string of_topics = topic_entity("");
  const bool is_topic = request.entity.starts_with(of_topics);
  const bool is_for_all = request.entity == broker_entity(std::nullopt);
  if (is_topic && !state_.topics.contains(request.entity.substr(of_topics.size())))
    return {ErrorCode::unknown_topic_or_partition};
  const auto wanted = request.values()[min_isr];
  const bool clears_elr = config_.release.features.eligible_leader_replicas &&
                          wanted != state_.settings_at(request.entity)[min_isr];
  if (clears_elr && !is_topic && (!is_for_all || wanted.empty()))
    return {ErrorCode::invalid_config,
            is_for_all
                ? "Cluster-level min.insync.replicas cannot be removed while ELR is enabled."
                : "Broker-level min.insync.replicas cannot be altered while ELR is enabled."};
  MetadataBatch records{.configs = {request}};
  for (auto [id, partition] : state_.partitions) {
    if (!clears_elr || mistakes_.keeps_elr || partition.elr.empty() ||
        (!is_for_all && topic_entity(id.topic) != request.entity))
      continue;
    partition.elr.clear();
    ++partition.partition_epoch;
    records.partitions.push_back(std::move(partition));
  }
  write(records);
  return {};
}

ControllerReply ActiveController::handle(const ElectLeader& request) {
  const auto found = state_.partitions.find(request.partition);
  if (found == state_.partitions.end()) return {ErrorCode::unknown_topic_or_partition};
  const PartitionRecord& partition = found->second;
  const auto is_done = [&] {
    return request.is_unclean ? partition.leader != no_broker
                              : partition.leader == partition.replicas.front();
  };
  if (is_done()) return {ErrorCode::election_not_needed};
  auto change = change_of(partition);
  change.allows_unclean = request.is_unclean;
  change.elects_preferred = !request.is_unclean;
  write(change);
  if (is_done()) return {.value = partition.leader.value()};
  return {request.is_unclean ? ErrorCode::eligible_leaders_not_available
                             : ErrorCode::preferred_leader_not_available};
}

ControllerReply ActiveController::handle(const Reassign& request) {
  const auto found = state_.partitions.find(request.partition);
  if (found == state_.partitions.end()) return {ErrorCode::unknown_topic_or_partition};
  auto change = change_of(found->second);
  if (!request.target) {
    if (!change.assignment.is_moving()) return {ErrorCode::no_reassignment_in_progress};
    if (replicas_without(change.isr, change.assignment.adding).empty() && !change.allows_unclean)
      return {ErrorCode::invalid_replica_assignment,
              "Unable to revert partition assignment because it would require an unclean leader "
              "election."};
    change.assignment = {change.assignment.origin(), {}, {}};
  } else {
    const Replicas& target = *request.target;
    if (target.empty() || std::ranges::any_of(target, [&](BrokerId id) {
          return state_.broker(id) == nullptr || std::ranges::count(target, id) > 1;
        }))
      return {ErrorCode::invalid_replica_assignment,
              "The assignment must name registered brokers, each once."};
    change.assignment = ReplicaAssignment{found->second.replicas, {}, {}}.moved_to(target);
  }
  write(change);
  return {};
}

}  // namespace logquake::kafka::kraft
