// Fetch: records for consumers and followers. By topic name up to version 12, later by topic id.
// Source: K-API-1a to 1i, K-MSG-1.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/api_key.h"
#include "models/protocol/current_leader.h"
#include "models/protocol/errors.h"
#include "models/protocol/ids.h"
#include "models/protocol/record.h"
#include "models/protocol/versions.h"
#include "sim/base/fields.h"

namespace logquake::kafka {

struct FetchPartition {
  std::int32_t partition = 0;
  LeaderEpoch current_leader_epoch = no_leader_epoch;  // for fencing; -1 none
  Offset fetch_offset{};
  LeaderEpoch last_fetched_epoch = no_leader_epoch;
  Offset log_start_offset = no_offset;  // the follower's own
  std::int32_t partition_max_bytes = 0;
  Uuid replica_directory_id{};
  Offset high_watermark{INT64_MAX};
  bool operator==(const FetchPartition&) const = default;
  template <class Io>
  void io(Io& io) {
    io("partition", partition);
    ignorable_since(io, 9, "current_leader_epoch", current_leader_epoch);
    io("fetch_offset", fetch_offset);
    since(io, 12, "last_fetched_epoch", last_fetched_epoch);
    ignorable_since(io, 5, "log_start_offset", log_start_offset);
    io("partition_max_bytes", partition_max_bytes);
    seldom(io, {.since = 17, .tag = 0, .ignorable = true}, "replica_directory_id",
           replica_directory_id);
    seldom(io, {.since = 18, .tag = 1, .ignorable = true}, "high_watermark", high_watermark,
           Offset{INT64_MAX});
  }
};

struct FetchTopic {
  std::string topic{};
  std::vector<FetchPartition> partitions{};
  Uuid topic_id{};
  bool operator==(const FetchTopic&) const = default;
  template <class Io>
  void io(Io& io) {
    versioned(io, {.until = 12, .ignorable = true}, "topic", topic);
    seldom(io, {.since = 13, .ignorable = true}, "topic_id", topic_id);
    io("partitions", partitions);
  }
};

struct ForgottenTopic {
  std::string topic{};
  std::vector<std::int32_t> partitions{};
  Uuid topic_id{};
  bool operator==(const ForgottenTopic&) const = default;
  template <class Io>
  void io(Io& io) {
    versioned(io, {.until = 12, .ignorable = true}, "topic", topic);
    seldom(io, {.since = 13, .ignorable = true}, "topic_id", topic_id);
    io("partitions", partitions);
  }
};

/// What a reader may see. Source: K-CON-10.
enum class IsolationLevel : std::int8_t { read_uncommitted = 0, read_committed = 1 };
/// "read_uncommitted".
constexpr std::string_view name_of(IsolationLevel level) {
  return level == IsolationLevel::read_committed ? "read_committed" : "read_uncommitted";
}

/// Who fetches, if a follower, from version 15 on.
struct ReplicaState {
  BrokerId replica_id = consumer_replica;
  BrokerEpoch replica_epoch = no_broker_epoch;
  bool operator==(const ReplicaState&) const = default;
  LOGQUAKE_FIELDS(replica_id, replica_epoch);
};

struct FetchResponse;

struct FetchRequest {
  static constexpr ApiKey api_key = ApiKey::fetch;
  using Response = FetchResponse;

  BrokerId replica_id = consumer_replica;  // the follower's id, or -1 for consumers
  std::int32_t max_wait_ms = 0;
  std::int32_t min_bytes = 0;
  std::int32_t max_bytes = std::numeric_limits<std::int32_t>::max();
  IsolationLevel isolation_level = IsolationLevel::read_uncommitted;
  std::int32_t session_id = 0;
  std::int32_t session_epoch = -1;  // -1 without a session (K-API-1b)
  std::vector<FetchTopic> topics{};
  std::vector<ForgottenTopic> forgotten_topics{};
  std::string rack_id{};
  std::optional<std::string> cluster_id{};
  ReplicaState replica_state{};
  bool operator==(const FetchRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    seldom(io, {.since = 12, .tag = 0, .ignorable = true}, "cluster_id", cluster_id);
    versioned(io, {.until = 14}, "replica_id", replica_id);
    seldom(io, {.since = 15, .tag = 1}, "replica_state", replica_state);
    io("max_wait_ms", max_wait_ms);
    io("min_bytes", min_bytes);
    ignorable_since(io, 3, "max_bytes", max_bytes);
    ignorable_since(io, 4, "isolation_level", isolation_level);
    ignorable_since(io, 7, "session_id", session_id);
    ignorable_since(io, 7, "session_epoch", session_epoch);
    io("topics", topics);
    since(io, 7, "forgotten_topics", forgotten_topics);
    ignorable_since(io, 11, "rack_id", rack_id);
  }
};

/// Where a follower's log parts from the leader's (K-REP-24); epoch -1 says nothing.
struct EpochEndOffset {
  LeaderEpoch epoch = no_leader_epoch;
  Offset end_offset = no_offset;
  bool operator==(const EpochEndOffset&) const = default;
  LOGQUAKE_FIELDS(epoch, end_offset);
};

/// Of a KRaft controller's metadata log: what a follower too far behind reads instead.
struct SnapshotId {
  Offset end_offset = no_offset;
  LeaderEpoch epoch = no_leader_epoch;
  bool operator==(const SnapshotId&) const = default;
  LOGQUAKE_FIELDS(end_offset, epoch);
};

struct AbortedTransaction {
  ProducerId producer_id{};
  Offset first_offset{};
  bool operator==(const AbortedTransaction&) const = default;
  LOGQUAKE_FIELDS(producer_id, first_offset);
};

struct FetchPartitionResult {
  std::int32_t partition_index = 0;
  ErrorCode error_code{};
  Offset high_watermark = no_offset;
  Offset last_stable_offset = no_offset;
  Offset log_start_offset = no_offset;
  EpochEndOffset diverging_epoch{};
  LeaderIdAndEpoch current_leader{};
  std::optional<std::vector<AbortedTransaction>>
      aborted_transactions{};  // none for read_uncommitted
  BrokerId preferred_read_replica = no_broker;
  RecordData records{};
  SnapshotId snapshot_id{};
  bool operator==(const FetchPartitionResult&) const = default;
  template <class Io>
  void io(Io& io) {
    io("partition_index", partition_index);
    io("error_code", error_code);
    io("high_watermark", high_watermark);
    ignorable_since(io, 4, "last_stable_offset", last_stable_offset);
    ignorable_since(io, 5, "log_start_offset", log_start_offset);
    versioned(io, {.since = 12, .tag = 0}, "diverging_epoch", diverging_epoch);
    versioned(io, {.since = 12, .tag = 1}, "current_leader", current_leader);
    seldom(io, {.since = 12, .tag = 2}, "snapshot_id", snapshot_id);
    ignorable_since(io, 4, "aborted_transactions", aborted_transactions);
    since(io, 11, "preferred_read_replica", preferred_read_replica);
    io("records", records);
  }
};

struct FetchTopicResult {
  std::string topic{};
  std::vector<FetchPartitionResult> partitions{};
  Uuid topic_id{};
  bool operator==(const FetchTopicResult&) const = default;
  template <class Io>
  void io(Io& io) {
    versioned(io, {.until = 12, .ignorable = true}, "topic", topic);
    seldom(io, {.since = 13, .ignorable = true}, "topic_id", topic_id);
    io("partitions", partitions);
  }
};

struct FetchResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  std::int32_t session_id = 0;
  std::vector<FetchTopicResult> responses{};
  std::vector<NodeEndpoint> node_endpoints{};
  bool operator==(const FetchResponse&) const = default;
  template <class Io>
  void io(Io& io) {
    ignorable_since(io, 1, "throttle_time_ms", throttle_time_ms);
    ignorable_since(io, 7, "error_code", error_code);
    since(io, 7, "session_id", session_id);
    io("responses", responses);
    seldom(io, {.since = 16, .tag = 0}, "node_endpoints", node_endpoints);
  }
};

}  // namespace logquake::kafka
