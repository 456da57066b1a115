// Moving partitions to other brokers, and what is under way of it. Source: K-REP-43, K-OPS-20 to
// 26, K-MSG-45, K-MSG-46.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/protocol/api_key.h"
#include "models/protocol/errors.h"
#include "models/protocol/ids.h"
#include "models/protocol/versions.h"
#include "sim/base/fields.h"

namespace logquake::kafka {

/// Without replicas: what is under way for the partition is taken back.
struct ReassignablePartition {
  std::int32_t partition_index = 0;
  std::optional<std::vector<BrokerId>> replicas{};
  bool operator==(const ReassignablePartition&) const = default;
  LOGQUAKE_FIELDS(partition_index, replicas);
};

struct ReassignableTopic {
  std::string name{};
  std::vector<ReassignablePartition> partitions{};
  bool operator==(const ReassignableTopic&) const = default;
  LOGQUAKE_FIELDS(name, partitions);
};

struct ReassignablePartitionResponse {
  std::int32_t partition_index = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  bool operator==(const ReassignablePartitionResponse&) const = default;
  LOGQUAKE_FIELDS(partition_index, error_code, error_message);
};

struct ReassignableTopicResponse {
  std::string name{};
  std::vector<ReassignablePartitionResponse> partitions{};
  bool operator==(const ReassignableTopicResponse&) const = default;
  LOGQUAKE_FIELDS(name, partitions);
};

struct AlterPartitionReassignmentsResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::vector<ReassignableTopicResponse> responses{};
  bool allow_replication_factor_change = true;
  bool operator==(const AlterPartitionReassignmentsResponse&) const = default;
  template <class Io>
  void io(Io& io) {
    io("throttle_time_ms", throttle_time_ms);
    seldom(io, {.since = 1, .ignorable = true}, "allow_replication_factor_change",
           allow_replication_factor_change, true);
    io("error_code", error_code);
    io("error_message", error_message);
    io("responses", responses);
  }
};

struct AlterPartitionReassignmentsRequest {
  static constexpr ApiKey api_key = ApiKey::alter_partition_reassignments;
  using Response = AlterPartitionReassignmentsResponse;

  std::int32_t timeout_ms = 60000;
  std::vector<ReassignableTopic> topics{};
  bool allow_replication_factor_change = true;
  bool operator==(const AlterPartitionReassignmentsRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    io("timeout_ms", timeout_ms);
    seldom(io, {.since = 1}, "allow_replication_factor_change", allow_replication_factor_change,
           true);
    io("topics", topics);
  }
};

struct ListPartitionReassignmentsTopic {
  std::string name{};
  std::vector<std::int32_t> partition_indexes{};
  bool operator==(const ListPartitionReassignmentsTopic&) const = default;
  LOGQUAKE_FIELDS(name, partition_indexes);
};

struct OngoingPartitionReassignment {
  std::int32_t partition_index = 0;
  std::vector<BrokerId> replicas{};
  std::vector<BrokerId> adding_replicas{};
  std::vector<BrokerId> removing_replicas{};
  bool operator==(const OngoingPartitionReassignment&) const = default;
  LOGQUAKE_FIELDS(partition_index, replicas, adding_replicas, removing_replicas);
};

struct OngoingTopicReassignment {
  std::string name{};
  std::vector<OngoingPartitionReassignment> partitions{};
  bool operator==(const OngoingTopicReassignment&) const = default;
  LOGQUAKE_FIELDS(name, partitions);
};

struct ListPartitionReassignmentsResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::vector<OngoingTopicReassignment> topics{};
  bool operator==(const ListPartitionReassignmentsResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, error_code, error_message, topics);
};

/// Without a list of topics: all that is under way.
struct ListPartitionReassignmentsRequest {
  static constexpr ApiKey api_key = ApiKey::list_partition_reassignments;
  using Response = ListPartitionReassignmentsResponse;

  std::int32_t timeout_ms = 60000;
  std::optional<std::vector<ListPartitionReassignmentsTopic>> topics{};
  bool operator==(const ListPartitionReassignmentsRequest&) const = default;
  LOGQUAKE_FIELDS(timeout_ms, topics);
};

}  // namespace logquake::kafka
