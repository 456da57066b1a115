// What an administrator changes while the cluster runs. Source: K-OPS-10 to 75.
#include <algorithm>
#include <utility>

#include "models/client/admin.h"
#include "models/client/admin_core.h"
#include "models/protocol/alter_configs.h"
#include "models/protocol/create_partitions.h"
#include "models/protocol/delete_records.h"
#include "models/protocol/group_deletion.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/milliseconds.h"
#include "models/protocol/partition_reassignments.h"

namespace logquake::kafka {

namespace {

kafka::Error nothing_said(std::string_view deed) {
  return {ErrorCode::unknown_server_error, format("the answer does not speak of it: {}", deed)};
}

IncrementalAlterConfigsRequest altering(ConfigResourceType type, const std::string& name,
                                        const ConfigChanges& changes) {
  IncrementalAlterConfigsResource resource{.resource_type = type, .resource_name = name};
  for (const auto& [key, value] : changes) {
    const auto operation = value ? ConfigOperation::set : ConfigOperation::remove;
    resource.configs.push_back({.name = key, .config_operation = operation, .value = value});
  }
  return {.resources = {std::move(resource)}, .validate_only = false};
}

Outcome<> outcome_of(const IncrementalAlterConfigsResponse& answer, const std::string& deed) {
  if (answer.responses.empty()) return nothing_said(deed);
  const auto& result = answer.responses.front();
  return outcome_of(result.error_code, result.error_message, deed);
}

Outcome<> alter_at_any_broker(AdminCore& core, const IncrementalAlterConfigsRequest& request,
                              const std::string& deed) {
  return core.persist(deed, [&]() -> Outcome<> {
    const auto answer = core.cluster().call_any(request);
    if (!answer) return answer.error();
    return outcome_of(*answer, deed);
  });
}

}  // namespace

// ---- settings ----

Outcome<> Admin::alter_topic_configs(const std::string& name, const ConfigChanges& changes) {
  return alter_at_any_broker(*core_, altering(ConfigResourceType::topic, name, changes),
                             "alter the settings of topic " + name);
}

Outcome<> Admin::alter_group_configs(const std::string& group, const ConfigChanges& changes) {
  return alter_at_any_broker(*core_, altering(ConfigResourceType::group, group, changes),
                             "alter the settings of group " + group);
}

Outcome<> Admin::alter_broker_configs(std::optional<BrokerId> broker,
                                      const ConfigChanges& changes) {
  const auto name = broker ? format("{}", *broker) : std::string();
  const auto request = altering(ConfigResourceType::broker, name, changes);
  const auto deed = "alter the settings of " + (broker ? "broker " + name : "all brokers");
  return core_->persist(deed, [&]() -> Outcome<> {
    const auto answer =
        broker ? core_->ask_broker(*broker, request) : core_->cluster().call_any(request);
    if (!answer) return answer.error();
    return outcome_of(*answer, deed);
  });
}

// ---- partitions ----

Outcome<> Admin::create_partitions(const std::string& topic, std::int32_t count,
                                   const std::vector<std::vector<BrokerId>>& placed) {
  CreatePartitionsTopic wanted{.name = topic, .count = count, .assignments = std::nullopt};
  if (!placed.empty()) wanted.assignments.emplace();
  for (const auto& replicas : placed) wanted.assignments->push_back({replicas});
  const CreatePartitionsRequest request{
      .topics = {wanted},
      .timeout_ms = milliseconds(core_->cluster().config().request_timeout),
      .validate_only = false};
  const auto deed = "create partitions of topic " + topic;
  return core_->persist(deed, [&]() -> Outcome<> {
    const auto answer = core_->ask_controller(request);
    if (!answer) return answer.error();
    if (answer->results.empty()) return nothing_said(deed);
    const auto& result = answer->results.front();
    return outcome_of(result.error_code, result.error_message, deed);
  });
}

Outcome<> Admin::elect_leader(ElectionType type, const TopicPartition& partition) {
  const ElectLeadersRequest request{
      .election_type = type,
      .topic_partitions = {{{.topic = partition.topic, .partitions = {partition.partition}}}},
      .timeout_ms = milliseconds(core_->cluster().config().request_timeout)};
  const auto deed = "elect a leader of " + to_string(partition);
  return core_->persist(deed, [&]() -> Outcome<> {
    const auto answer = core_->ask_controller(request);
    if (!answer) return answer.error();
    if (answer->error_code != ErrorCode::none) return kafka::Error{answer->error_code, deed};
    for (const auto& topic : answer->replica_election_results) {
      for (const auto& result : topic.partition_result)
        return outcome_of(result.error_code, result.error_message, deed);
    }
    return nothing_said(deed);
  });
}

Outcome<> Admin::reassign(const TopicPartition& partition,
                          const std::optional<std::vector<BrokerId>>& replicas) {
  AlterPartitionReassignmentsRequest request;
  request.timeout_ms = milliseconds(core_->cluster().config().request_timeout);
  request.topics.push_back(
      {.name = partition.topic,
       .partitions = {{.partition_index = partition.partition, .replicas = replicas}}});
  const auto deed = "reassign " + to_string(partition);
  return core_->persist(deed, [&]() -> Outcome<> {
    const auto answer = core_->ask_controller(request);
    if (!answer) return answer.error();
    if (answer->error_code != ErrorCode::none)
      return outcome_of(answer->error_code, answer->error_message, deed);
    for (const auto& topic : answer->responses) {
      for (const auto& result : topic.partitions)
        return outcome_of(result.error_code, result.error_message, deed);
    }
    return nothing_said(deed);
  });
}

Outcome<std::vector<MovingPartition>> Admin::list_reassignments() {
  using Moving = std::vector<MovingPartition>;
  const ListPartitionReassignmentsRequest request{
      .timeout_ms = milliseconds(core_->cluster().config().request_timeout),
      .topics = std::nullopt};
  return core_->persist("list reassignments", [&]() -> Outcome<Moving> {
    const auto answer = core_->ask_controller(request);
    if (!answer) return answer.error();
    if (answer->error_code != ErrorCode::none)
      return kafka::Error{answer->error_code, "list reassignments"};
    Moving moving;
    for (const auto& topic : answer->topics) {
      for (const auto& partition : topic.partitions) {
        moving.push_back({.partition = {topic.name, partition.partition_index},
                          .replicas = partition.replicas,
                          .adding = partition.adding_replicas,
                          .removing = partition.removing_replicas});
      }
    }
    return moving;
  });
}

Outcome<Offset> Admin::delete_records(const TopicPartition& partition, Offset offset) {
  const DeleteRecordsRequest request{
      .topics = {{.name = partition.topic,
                  .partitions = {{.partition_index = partition.partition, .offset = offset}}}},
      .timeout_ms = milliseconds(core_->cluster().config().request_timeout)};
  const auto deed = "delete records of " + to_string(partition);
  return core_->persist(deed, [&]() -> Outcome<Offset> {
    const auto leader = core_->leader_of(partition);
    if (!leader) return leader.error();
    const auto answer = core_->ask_broker(*leader, request);
    if (!answer) return answer.error();
    for (const auto& topic : answer->topics) {
      for (const auto& result : topic.partitions) {
        if (result.error_code != ErrorCode::none) return kafka::Error{result.error_code, deed};
        return result.low_watermark;
      }
    }
    return nothing_said(deed);
  });
}

// ---- groups ----

Outcome<> Admin::delete_group(const std::string& group) {
  const auto deed = "delete group " + group;
  return core_->persist(deed, [&]() -> Outcome<> {
    const auto answer = core_->ask_coordinator(group, DeleteGroupsRequest{{group}});
    if (!answer) return answer.error();
    if (answer->results.empty()) return nothing_said(deed);
    return outcome_of(answer->results.front().error_code, std::nullopt, deed);
  });
}

Outcome<> Admin::delete_group_offset(const std::string& group, const TopicPartition& partition) {
  const OffsetDeleteRequest request{
      .group_id = group,
      .topics = {{.name = partition.topic, .partitions = {{partition.partition}}}}};
  const auto deed = format("delete the offset of group {} for {}", group, partition);
  return core_->persist(deed, [&]() -> Outcome<> {
    const auto answer = core_->ask_coordinator(group, request);
    if (!answer) return answer.error();
    if (answer->error_code != ErrorCode::none) return kafka::Error{answer->error_code, deed};
    for (const auto& topic : answer->topics) {
      for (const auto& result : topic.partitions)
        return outcome_of(result.error_code, std::nullopt, deed);
    }
    return nothing_said(deed);
  });
}

}  // namespace logquake::kafka
