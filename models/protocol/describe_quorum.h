// DescribeQuorum: the state of the KRaft metadata quorum. Source: K-KR-55.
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

struct QuorumReplica {
  BrokerId replica_id{};
  Uuid replica_directory_id{};
  std::int64_t log_end_offset = 0;
  std::int64_t last_fetch_timestamp = -1;
  std::int64_t last_caught_up_timestamp = -1;
  bool operator==(const QuorumReplica&) const = default;
  template <class Io>
  void io(Io& io) {
    io("replica_id", replica_id);
    since(io, 2, "replica_directory_id", replica_directory_id);
    io("log_end_offset", log_end_offset);
    ignorable_since(io, 1, "last_fetch_timestamp", last_fetch_timestamp);
    ignorable_since(io, 1, "last_caught_up_timestamp", last_caught_up_timestamp);
  }
};

struct QuorumPartition {
  std::int32_t partition_index = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  BrokerId leader_id{};
  std::int32_t leader_epoch = 0;
  std::int64_t high_watermark = 0;
  std::vector<QuorumReplica> current_voters{};
  std::vector<QuorumReplica> observers{};
  bool operator==(const QuorumPartition&) const = default;
  template <class Io>
  void io(Io& io) {
    io("partition_index", partition_index);
    io("error_code", error_code);
    ignorable_since(io, 2, "error_message", error_message);
    io("leader_id", leader_id);
    io("leader_epoch", leader_epoch);
    io("high_watermark", high_watermark);
    io("current_voters", current_voters);
    io("observers", observers);
  }
};

struct QuorumTopic {
  std::string topic_name{};
  std::vector<QuorumPartition> partitions{};
  bool operator==(const QuorumTopic&) const = default;
  LOGQUAKE_FIELDS(topic_name, partitions);
};

struct QuorumListener {
  std::string name{};
  std::string host{};
  std::uint16_t port = 0;
  bool operator==(const QuorumListener&) const = default;
  LOGQUAKE_FIELDS(name, host, port);
};

struct QuorumEndpoints {
  BrokerId node_id{};
  std::vector<QuorumListener> listeners{};
  bool operator==(const QuorumEndpoints&) const = default;
  LOGQUAKE_FIELDS(node_id, listeners);
};

struct DescribeQuorumResponse {
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::vector<QuorumTopic> topics{};
  std::vector<QuorumEndpoints> nodes{};
  bool operator==(const DescribeQuorumResponse&) const = default;
  template <class Io>
  void io(Io& io) {
    io("error_code", error_code);
    ignorable_since(io, 2, "error_message", error_message);
    io("topics", topics);
    since(io, 2, "nodes", nodes);
  }
};

struct DescribeQuorumPartition {
  std::int32_t partition_index = 0;
  bool operator==(const DescribeQuorumPartition&) const = default;
  LOGQUAKE_FIELDS(partition_index);
};

struct DescribeQuorumTopic {
  std::string topic_name{};
  std::vector<DescribeQuorumPartition> partitions{};
  bool operator==(const DescribeQuorumTopic&) const = default;
  LOGQUAKE_FIELDS(topic_name, partitions);
};

struct DescribeQuorumRequest {
  static constexpr ApiKey api_key = ApiKey::describe_quorum;
  using Response = DescribeQuorumResponse;
  std::vector<DescribeQuorumTopic> topics{};
  bool operator==(const DescribeQuorumRequest&) const = default;
  LOGQUAKE_FIELDS(topics);
};

}  // namespace logquake::kafka
