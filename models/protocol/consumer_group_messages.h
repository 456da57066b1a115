// The group protocol of KIP-848. Source: K-GRP-46, K-GRP-47, K-GRP-56.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/protocol/api_key.h"
#include "models/protocol/errors.h"
#include "models/protocol/ids.h"
#include "models/protocol/versions.h"
#include "sim/base/fields.h"

namespace logquake::kafka {

struct HeartbeatTopic {
  Uuid topic_id{};
  std::vector<std::int32_t> partitions{};
  bool operator==(const HeartbeatTopic&) const = default;
  LOGQUAKE_FIELDS(topic_id, partitions);
};

struct HeartbeatAssignment {
  std::vector<HeartbeatTopic> topic_partitions{};
  bool operator==(const HeartbeatAssignment&) const = default;
  LOGQUAKE_FIELDS(topic_partitions);
};

struct ConsumerGroupHeartbeatResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::optional<std::string> member_id{};
  std::int32_t member_epoch = 0;
  std::int32_t heartbeat_interval_ms = 0;
  std::optional<HeartbeatAssignment> assignment{};
  bool operator==(const ConsumerGroupHeartbeatResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, error_code, error_message, member_id, member_epoch,
                  heartbeat_interval_ms, assignment);
};

struct ConsumerGroupHeartbeatRequest {
  static constexpr ApiKey api_key = ApiKey::consumer_group_heartbeat;
  using Response = ConsumerGroupHeartbeatResponse;
  std::string group_id{};
  std::string member_id{};
  std::int32_t member_epoch = 0;
  std::optional<std::string> instance_id{};
  std::optional<std::string> rack_id{};
  std::int32_t rebalance_timeout_ms = -1;
  std::optional<std::vector<std::string>> subscribed_topic_names{};
  std::optional<std::string> subscribed_topic_regex{};
  std::optional<std::string> server_assignor{};
  std::optional<std::vector<HeartbeatTopic>> topic_partitions{};
  bool operator==(const ConsumerGroupHeartbeatRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    io("group_id", group_id);
    io("member_id", member_id);
    io("member_epoch", member_epoch);
    io("instance_id", instance_id);
    io("rack_id", rack_id);
    io("rebalance_timeout_ms", rebalance_timeout_ms);
    io("subscribed_topic_names", subscribed_topic_names);
    since(io, 1, "subscribed_topic_regex", subscribed_topic_regex);
    io("server_assignor", server_assignor);
    io("topic_partitions", topic_partitions);
  }
};

struct DescribedAssignmentTopic {
  Uuid topic_id{};
  std::string topic_name{};
  std::vector<std::int32_t> partitions{};
  bool operator==(const DescribedAssignmentTopic&) const = default;
  LOGQUAKE_FIELDS(topic_id, topic_name, partitions);
};

struct DescribedAssignment {
  std::vector<DescribedAssignmentTopic> topic_partitions{};
  bool operator==(const DescribedAssignment&) const = default;
  LOGQUAKE_FIELDS(topic_partitions);
};

struct DescribedConsumer {
  std::string member_id{};
  std::optional<std::string> instance_id{};
  std::optional<std::string> rack_id{};
  std::int32_t member_epoch = 0;
  std::string client_id{};
  std::string client_host{};
  std::vector<std::string> subscribed_topic_names{};
  std::optional<std::string> subscribed_topic_regex{};
  DescribedAssignment assignment{};
  DescribedAssignment target_assignment{};
  std::int8_t member_type = -1;
  bool operator==(const DescribedConsumer&) const = default;
  template <class Io>
  void io(Io& io) {
    io("member_id", member_id);
    io("instance_id", instance_id);
    io("rack_id", rack_id);
    io("member_epoch", member_epoch);
    io("client_id", client_id);
    io("client_host", client_host);
    io("subscribed_topic_names", subscribed_topic_names);
    io("subscribed_topic_regex", subscribed_topic_regex);
    io("assignment", assignment);
    io("target_assignment", target_assignment);
    ignorable_since(io, 1, "member_type", member_type);
  }
};

/// Consumer groups and share groups are described alike, apart from their members.
template <class Member>
struct DescribedGroupOf {
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::string group_id{};
  std::string group_state{};
  std::int32_t group_epoch = 0;
  std::int32_t assignment_epoch = 0;
  std::string assignor_name{};
  std::vector<Member> members{};
  std::int32_t authorized_operations = no_authorized_operations;
  bool operator==(const DescribedGroupOf&) const = default;
  LOGQUAKE_FIELDS(error_code, error_message, group_id, group_state, group_epoch, assignment_epoch,
                  assignor_name, members, authorized_operations);
};
using DescribedConsumerGroup = DescribedGroupOf<DescribedConsumer>;

struct ConsumerGroupDescribeResponse {
  std::int32_t throttle_time_ms = 0;
  std::vector<DescribedConsumerGroup> groups{};
  bool operator==(const ConsumerGroupDescribeResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, groups);
};

struct ConsumerGroupDescribeRequest {
  static constexpr ApiKey api_key = ApiKey::consumer_group_describe;
  using Response = ConsumerGroupDescribeResponse;
  std::vector<std::string> group_ids{};
  bool include_authorized_operations = false;
  bool operator==(const ConsumerGroupDescribeRequest&) const = default;
  LOGQUAKE_FIELDS(group_ids, include_authorized_operations);
};

}  // namespace logquake::kafka
