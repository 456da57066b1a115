// DescribeTopicPartitions: topic metadata in pages, with eligible leader replicas. Source: K-API-75.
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

struct TopicPartitionResult {
  ErrorCode error_code{};
  std::int32_t partition_index = 0;
  BrokerId leader_id{};
  std::int32_t leader_epoch = -1;
  std::vector<BrokerId> replica_nodes{};
  std::vector<BrokerId> isr_nodes{};
  std::optional<std::vector<BrokerId>> eligible_leader_replicas{};
  std::optional<std::vector<BrokerId>> last_known_elr{};
  std::vector<BrokerId> offline_replicas{};
  bool operator==(const TopicPartitionResult&) const = default;
  LOGQUAKE_FIELDS(error_code, partition_index, leader_id, leader_epoch, replica_nodes, isr_nodes,
                  eligible_leader_replicas, last_known_elr, offline_replicas);
};

struct TopicPartitionsResult {
  ErrorCode error_code{};
  std::optional<std::string> name{};
  Uuid topic_id{};
  bool is_internal = false;
  std::vector<TopicPartitionResult> partitions{};
  std::int32_t topic_authorized_operations = no_authorized_operations;
  bool operator==(const TopicPartitionsResult&) const = default;
  LOGQUAKE_FIELDS(error_code, name, topic_id, is_internal, partitions, topic_authorized_operations);
};

struct PartitionCursor {
  std::string topic_name{};
  std::int32_t partition_index = 0;
  bool operator==(const PartitionCursor&) const = default;
  LOGQUAKE_FIELDS(topic_name, partition_index);
};

struct DescribeTopicPartitionsResponse {
  std::int32_t throttle_time_ms = 0;
  std::vector<TopicPartitionsResult> topics{};
  std::optional<PartitionCursor> next_cursor{};
  bool operator==(const DescribeTopicPartitionsResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, topics, next_cursor);
};

struct TopicToDescribe {
  std::string name{};
  bool operator==(const TopicToDescribe&) const = default;
  LOGQUAKE_FIELDS(name);
};

struct DescribeTopicPartitionsRequest {
  static constexpr ApiKey api_key = ApiKey::describe_topic_partitions;
  using Response = DescribeTopicPartitionsResponse;
  std::vector<TopicToDescribe> topics{};
  std::int32_t response_partition_limit = 2000;
  std::optional<PartitionCursor> cursor{};
  bool operator==(const DescribeTopicPartitionsRequest&) const = default;
  LOGQUAKE_FIELDS(topics, response_partition_limit, cursor);
};

}  // namespace logquake::kafka
