// The membership and the administration of share groups (KIP-932). Source: K-SHR-1, K-SHR-12.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/protocol/consumer_group_messages.h"

namespace logquake::kafka {

struct ShareGroupHeartbeatResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::optional<std::string> member_id{};
  std::int32_t member_epoch = 0;
  std::int32_t heartbeat_interval_ms = 0;
  std::optional<HeartbeatAssignment> assignment{};
  bool operator==(const ShareGroupHeartbeatResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, error_code, error_message, member_id, member_epoch,
                  heartbeat_interval_ms, assignment);
};

struct ShareGroupHeartbeatRequest {
  static constexpr ApiKey api_key = ApiKey::share_group_heartbeat;
  using Response = ShareGroupHeartbeatResponse;
  std::string group_id{};
  std::string member_id{};
  std::int32_t member_epoch = 0;
  std::optional<std::string> rack_id{};
  std::optional<std::vector<std::string>> subscribed_topic_names{};
  bool operator==(const ShareGroupHeartbeatRequest&) const = default;
  LOGQUAKE_FIELDS(group_id, member_id, member_epoch, rack_id, subscribed_topic_names);
};

struct DescribedShareMember {
  std::string member_id{};
  std::optional<std::string> rack_id{};
  std::int32_t member_epoch = 0;
  std::string client_id{};
  std::string client_host{};
  std::vector<std::string> subscribed_topic_names{};
  DescribedAssignment assignment{};
  bool operator==(const DescribedShareMember&) const = default;
  LOGQUAKE_FIELDS(member_id, rack_id, member_epoch, client_id, client_host, subscribed_topic_names,
                  assignment);
};

using DescribedShareGroup = DescribedGroupOf<DescribedShareMember>;

struct ShareGroupDescribeResponse {
  std::int32_t throttle_time_ms = 0;
  std::vector<DescribedShareGroup> groups{};
  bool operator==(const ShareGroupDescribeResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, groups);
};

struct ShareGroupDescribeRequest {
  static constexpr ApiKey api_key = ApiKey::share_group_describe;
  using Response = ShareGroupDescribeResponse;
  std::vector<std::string> group_ids{};
  bool include_authorized_operations = false;
  bool operator==(const ShareGroupDescribeRequest&) const = default;
  LOGQUAKE_FIELDS(group_ids, include_authorized_operations);
};

struct DescribedShareOffset {
  std::int32_t partition_index = 0;
  std::int64_t start_offset = -1;
  LeaderEpoch leader_epoch{};
  std::int64_t lag = -1;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  bool operator==(const DescribedShareOffset&) const = default;
  template <class Io>
  void io(Io& io) {
    io("partition_index", partition_index);
    io("start_offset", start_offset);
    io("leader_epoch", leader_epoch);
    ignorable_since(io, 1, "lag", lag);
    io("error_code", error_code);
    io("error_message", error_message);
  }
};

struct DescribedShareOffsetsOfTopic {
  std::string topic_name{};
  Uuid topic_id{};
  std::vector<DescribedShareOffset> partitions{};
  bool operator==(const DescribedShareOffsetsOfTopic&) const = default;
  LOGQUAKE_FIELDS(topic_name, topic_id, partitions);
};

struct DescribedShareOffsetsOfGroup {
  std::string group_id{};
  std::vector<DescribedShareOffsetsOfTopic> topics{};
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  bool operator==(const DescribedShareOffsetsOfGroup&) const = default;
  LOGQUAKE_FIELDS(group_id, topics, error_code, error_message);
};

struct DescribeShareGroupOffsetsResponse {
  std::int32_t throttle_time_ms = 0;
  std::vector<DescribedShareOffsetsOfGroup> groups{};
  bool operator==(const DescribeShareGroupOffsetsResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, groups);
};

struct ShareOffsetsTopic {
  std::string topic_name{};
  std::vector<std::int32_t> partitions{};
  bool operator==(const ShareOffsetsTopic&) const = default;
  LOGQUAKE_FIELDS(topic_name, partitions);
};

/// Without a list of topics, it means all partitions that the group has state for.
struct ShareOffsetsGroup {
  std::string group_id{};
  std::optional<std::vector<ShareOffsetsTopic>> topics{};
  bool operator==(const ShareOffsetsGroup&) const = default;
  LOGQUAKE_FIELDS(group_id, topics);
};

struct DescribeShareGroupOffsetsRequest {
  static constexpr ApiKey api_key = ApiKey::describe_share_group_offsets;
  using Response = DescribeShareGroupOffsetsResponse;
  std::vector<ShareOffsetsGroup> groups{};
  bool operator==(const DescribeShareGroupOffsetsRequest&) const = default;
  LOGQUAKE_FIELDS(groups);
};

struct AlteredShareOffset {
  std::int32_t partition_index = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  bool operator==(const AlteredShareOffset&) const = default;
  LOGQUAKE_FIELDS(partition_index, error_code, error_message);
};

struct AlteredShareOffsetsOfTopic {
  std::string topic_name{};
  Uuid topic_id{};
  std::vector<AlteredShareOffset> partitions{};
  bool operator==(const AlteredShareOffsetsOfTopic&) const = default;
  LOGQUAKE_FIELDS(topic_name, topic_id, partitions);
};

struct AlterShareGroupOffsetsResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::vector<AlteredShareOffsetsOfTopic> responses{};
  bool operator==(const AlterShareGroupOffsetsResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, error_code, error_message, responses);
};

struct ShareStartOffset {
  std::int32_t partition_index = 0;
  std::int64_t start_offset = 0;
  bool operator==(const ShareStartOffset&) const = default;
  LOGQUAKE_FIELDS(partition_index, start_offset);
};

struct ShareStartOffsets {
  std::string topic_name{};
  std::vector<ShareStartOffset> partitions{};
  bool operator==(const ShareStartOffsets&) const = default;
  LOGQUAKE_FIELDS(topic_name, partitions);
};

struct AlterShareGroupOffsetsRequest {
  static constexpr ApiKey api_key = ApiKey::alter_share_group_offsets;
  using Response = AlterShareGroupOffsetsResponse;
  std::string group_id{};
  std::vector<ShareStartOffsets> topics{};
  bool operator==(const AlterShareGroupOffsetsRequest&) const = default;
  LOGQUAKE_FIELDS(group_id, topics);
};

struct DeletedShareOffsets {
  std::string topic_name{};
  Uuid topic_id{};
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  bool operator==(const DeletedShareOffsets&) const = default;
  LOGQUAKE_FIELDS(topic_name, topic_id, error_code, error_message);
};

struct DeleteShareGroupOffsetsResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::vector<DeletedShareOffsets> responses{};
  bool operator==(const DeleteShareGroupOffsetsResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, error_code, error_message, responses);
};

struct ShareOffsetsToDelete {
  std::string topic_name{};
  bool operator==(const ShareOffsetsToDelete&) const = default;
  LOGQUAKE_FIELDS(topic_name);
};

struct DeleteShareGroupOffsetsRequest {
  static constexpr ApiKey api_key = ApiKey::delete_share_group_offsets;
  using Response = DeleteShareGroupOffsetsResponse;
  std::string group_id{};
  std::vector<ShareOffsetsToDelete> topics{};
  bool operator==(const DeleteShareGroupOffsetsRequest&) const = default;
  LOGQUAKE_FIELDS(group_id, topics);
};

}  // namespace logquake::kafka
