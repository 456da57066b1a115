// What an administrator asks and changes of consumer groups. Source: K-API-8, 9, 15, 16, 42.
#include <algorithm>
#include <utility>

#include "models/client/admin.h"
#include "models/client/admin_core.h"
#include "models/protocol/consumer_group_messages.h"
#include "models/protocol/consumer_protocol.h"
#include "models/protocol/group_admin.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/list_offsets.h"

namespace logquake::kafka {
namespace {

/// A KIP-848 group in the form of a classic one; "Dead" if there is none (K-GRP-56).
Outcome<DescribedGroup> describe_consumer_group(AdminCore& core, const std::string& id) {
  const auto answer = core.ask_coordinator(id, ConsumerGroupDescribeRequest{{id}});
  if (!answer) return answer.error();
  if (answer->groups.empty() || answer->groups.front().error_code == ErrorCode::group_id_not_found)
    return DescribedGroup{.group_id = id, .group_state = "Dead"};
  const auto& group = answer->groups.front();
  if (group.error_code != ErrorCode::none) return kafka::Error{group.error_code, id};
  DescribedGroup described{{}, id, group.group_state, consumer_protocol_type, group.assignor_name};
  for (const auto& member : group.members) {
    ConsumerAssignment assignment;
    for (const auto& topic : member.assignment.topic_partitions) {
      for (const auto partition : topic.partitions)
        assignment.partitions.push_back({topic.topic_name, partition});
    }
    described.members.push_back(
        {member.member_id, member.instance_id, member.client_id, member.client_host,
         encode(ConsumerSubscription{member.subscribed_topic_names}), encode(assignment)});
  }
  return described;
}

}  // namespace

Outcome<std::vector<ListedGroup>> Admin::list_groups() {
  const auto alive = brokers();
  if (!alive) return alive.error();
  std::vector<ListedGroup> groups;
  for (const auto broker : *alive) {
    auto answer = core_->persist("list groups", [&]() -> Outcome<ListGroupsResponse> {
      auto listed = core_->ask_broker(broker, ListGroupsRequest{});
      if (listed && listed->error_code != ErrorCode::none)
        return kafka::Error{listed->error_code, "list groups"};
      return listed;
    });
    if (!answer) return answer.error();
    std::move(answer->groups.begin(), answer->groups.end(), std::back_inserter(groups));
  }
  return groups;
}

Outcome<FindCoordinatorResponse> Admin::coordinator_of(const std::string& group) {
  return core_->persist(
      "find the coordinator of " + group, [&]() -> Outcome<FindCoordinatorResponse> {
        auto found = core_->cluster().call_any(FindCoordinatorRequest{.key = group});
        if (found && found->error_code != ErrorCode::none)
          return kafka::Error{found->error_code, group};
        return found;
      });
}

Outcome<DescribedGroup> Admin::describe_group(const std::string& group) {
  return core_->persist("describe group " + group, [&]() -> Outcome<DescribedGroup> {
    auto answer = core_->ask_coordinator(group, DescribeGroupsRequest{{group}});
    if (!answer) return answer.error();
    if (answer->groups.empty()) return kafka::Error{ErrorCode::group_id_not_found, group};
    auto& described = answer->groups.front();
    if (described.error_code == ErrorCode::group_id_not_found && described.error_message)
      return describe_consumer_group(*core_, group);
    if (described.error_code != ErrorCode::none) return kafka::Error{described.error_code, group};
    return std::move(described);
  });
}

Outcome<std::map<TopicPartition, Offset>> Admin::group_offsets(const std::string& group) {
  using Committed = std::map<TopicPartition, Offset>;
  return core_->persist("fetch the offsets of group " + group, [&]() -> Outcome<Committed> {
    const auto answer = core_->ask_coordinator(group, OffsetFetchRequest{.group_id = group});
    if (!answer) return answer.error();
    if (answer->error_code != ErrorCode::none) return kafka::Error{answer->error_code, group};
    Committed offsets;
    for (const auto& topic : answer->topics) {
      for (const auto& partition : topic.partitions) {
        if (partition.committed_offset >= Offset{0})
          offsets[{topic.name, partition.partition_index}] = partition.committed_offset;
      }
    }
    return offsets;
  });
}

Outcome<> Admin::alter_group_offsets(const std::string& group,
                                     const std::map<TopicPartition, Offset>& offsets) {
  OffsetCommitRequest request{.group_id = group};
  for (const auto& [partition, offset] : offsets) {
    if (request.topics.empty() || request.topics.back().name != partition.topic)
      request.topics.push_back({partition.topic, {}});
    request.topics.back().partitions.push_back({.partition_index = partition.partition,
                                                .committed_offset = offset,
                                                .committed_metadata = std::string()});
  }
  const auto deed = "alter the offsets of group " + group;
  return core_->persist(deed, [&]() -> Outcome<> {
    const auto answer = core_->ask_coordinator(group, request);
    if (!answer) return answer.error();
    for (const auto& topic : answer->topics) {
      for (const auto& partition : topic.partitions) {
        if (partition.error_code != ErrorCode::none)
          return kafka::Error{partition.error_code, deed};
      }
    }
    return {};
  });
}

Outcome<Offset> Admin::offset_at(const TopicPartition& partition, Timestamp time) {
  const ListOffsetsRequest request{
      .topics = {{partition.topic, {{.partition_index = partition.partition, .timestamp = time}}}}};
  const auto deed = "list offsets of " + to_string(partition);
  return core_->persist(deed, [&]() -> Outcome<Offset> {
    const auto leader = core_->leader_of(partition);
    if (!leader) return leader.error();
    const auto answer = core_->ask_broker(*leader, request);
    if (!answer) return answer.error();
    for (const auto& topic : answer->topics) {
      for (const auto& result : topic.partitions) {
        if (result.error_code != ErrorCode::none) return kafka::Error{result.error_code, deed};
        return result.offset;
      }
    }
    return kafka::Error{ErrorCode::unknown_server_error, deed};
  });
}

}  // namespace logquake::kafka
