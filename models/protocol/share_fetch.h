// ShareFetch and ShareAcknowledge: records under a lock. Source: K-SHR-2 to K-SHR-4.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/protocol/api_key.h"
#include "models/protocol/current_leader.h"
#include "models/protocol/errors.h"
#include "models/protocol/record.h"
#include "models/protocol/versions.h"

namespace logquake::kafka {

enum class AcknowledgeType : std::int8_t { gap, accept, release, reject, renew };

inline constexpr std::int32_t initial_share_epoch = 0;
inline constexpr std::int32_t final_share_epoch = -1;

/// It has one AcknowledgeType for all its offsets, or one for each.
struct AcknowledgementBatch {
  std::int64_t first_offset = 0;
  std::int64_t last_offset = 0;
  std::vector<std::int8_t> acknowledge_types{};
  bool operator==(const AcknowledgementBatch&) const = default;
  LOGQUAKE_FIELDS(first_offset, last_offset, acknowledge_types);
};

struct ShareRequestPartition {
  std::int32_t partition_index = 0;
  std::vector<AcknowledgementBatch> acknowledgement_batches{};
  bool operator==(const ShareRequestPartition&) const = default;
  LOGQUAKE_FIELDS(partition_index, acknowledgement_batches);
};

struct ShareRequestTopic {
  Uuid topic_id{};
  std::vector<ShareRequestPartition> partitions{};
  /// It is no part of the message. The wire adapter fills it in, for ACLs and trace events.
  std::string topic{};
  bool operator==(const ShareRequestTopic& other) const {
    return topic_id == other.topic_id && partitions == other.partitions;
  }
  LOGQUAKE_FIELDS(topic_id, partitions);
};

struct ForgottenShareTopic {
  Uuid topic_id{};
  std::vector<std::int32_t> partitions{};
  bool operator==(const ForgottenShareTopic&) const = default;
  LOGQUAKE_FIELDS(topic_id, partitions);
};

struct AcquiredRecords {
  std::int64_t first_offset = 0;
  std::int64_t last_offset = 0;
  std::int16_t delivery_count = 0;
  bool operator==(const AcquiredRecords&) const = default;
  LOGQUAKE_FIELDS(first_offset, last_offset, delivery_count);
};

/// Unlike in a Fetch response, the field is always there, and has zeros by default.
inline constexpr LeaderIdAndEpoch no_leader_hint{BrokerId(0), LeaderEpoch(0)};

struct ShareFetchPartition {
  std::int32_t partition_index = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  ErrorCode acknowledge_error_code{};
  std::optional<std::string> acknowledge_error_message{};
  LeaderIdAndEpoch current_leader = no_leader_hint;
  RecordData records{};
  std::vector<AcquiredRecords> acquired_records{};
  bool operator==(const ShareFetchPartition&) const = default;
  LOGQUAKE_FIELDS(partition_index, error_code, error_message, acknowledge_error_code,
                  acknowledge_error_message, current_leader, records, acquired_records);
};

struct ShareFetchTopic {
  Uuid topic_id{};
  std::vector<ShareFetchPartition> partitions{};
  bool operator==(const ShareFetchTopic&) const = default;
  LOGQUAKE_FIELDS(topic_id, partitions);
};

struct ShareFetchResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::int32_t acquisition_lock_timeout_ms = 0;
  std::vector<ShareFetchTopic> responses{};
  std::vector<NodeEndpoint> node_endpoints{};
  bool operator==(const ShareFetchResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, error_code, error_message, acquisition_lock_timeout_ms,
                  responses, node_endpoints);
};

/// With `share_acquire_mode` 1, `max_records` is exact. With 0 it is rounded up to whole batches.
struct ShareFetchRequest {
  static constexpr ApiKey api_key = ApiKey::share_fetch;
  using Response = ShareFetchResponse;
  std::optional<std::string> group_id{};
  std::optional<std::string> member_id{};
  std::int32_t share_session_epoch = 0;
  std::int32_t max_wait_ms = 0;
  std::int32_t min_bytes = 0;
  std::int32_t max_bytes = INT32_MAX;
  std::int32_t max_records = 0;
  std::int32_t batch_size = 0;
  std::int8_t share_acquire_mode = 0;
  bool is_renew_ack = false;
  std::vector<ShareRequestTopic> topics{};
  std::vector<ForgottenShareTopic> forgotten_topics{};
  bool operator==(const ShareFetchRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    io("group_id", group_id);
    io("member_id", member_id);
    io("share_session_epoch", share_session_epoch);
    io("max_wait_ms", max_wait_ms);
    io("min_bytes", min_bytes);
    io("max_bytes", max_bytes);
    io("max_records", max_records);
    io("batch_size", batch_size);
    ignorable_since(io, 2, "share_acquire_mode", share_acquire_mode);
    since(io, 2, "is_renew_ack", is_renew_ack);
    io("topics", topics);
    io("forgotten_topics", forgotten_topics);
  }
};

struct ShareAcknowledgePartition {
  std::int32_t partition_index = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  LeaderIdAndEpoch current_leader = no_leader_hint;
  bool operator==(const ShareAcknowledgePartition&) const = default;
  LOGQUAKE_FIELDS(partition_index, error_code, error_message, current_leader);
};

struct ShareAcknowledgeTopic {
  Uuid topic_id{};
  std::vector<ShareAcknowledgePartition> partitions{};
  bool operator==(const ShareAcknowledgeTopic&) const = default;
  LOGQUAKE_FIELDS(topic_id, partitions);
};

struct ShareAcknowledgeResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::int32_t acquisition_lock_timeout_ms = 0;
  std::vector<ShareAcknowledgeTopic> responses{};
  std::vector<NodeEndpoint> node_endpoints{};
  bool operator==(const ShareAcknowledgeResponse&) const = default;
  template <class Io>
  void io(Io& io) {
    io("throttle_time_ms", throttle_time_ms);
    io("error_code", error_code);
    io("error_message", error_message);
    ignorable_since(io, 2, "acquisition_lock_timeout_ms", acquisition_lock_timeout_ms);
    io("responses", responses);
    io("node_endpoints", node_endpoints);
  }
};

struct ShareAcknowledgeRequest {
  static constexpr ApiKey api_key = ApiKey::share_acknowledge;
  using Response = ShareAcknowledgeResponse;
  std::optional<std::string> group_id{};
  std::optional<std::string> member_id{};
  std::int32_t share_session_epoch = 0;
  bool is_renew_ack = false;
  std::vector<ShareRequestTopic> topics{};
  bool operator==(const ShareAcknowledgeRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    io("group_id", group_id);
    io("member_id", member_id);
    io("share_session_epoch", share_session_epoch);
    since(io, 2, "is_renew_ack", is_renew_ack);
    io("topics", topics);
  }
};

}  // namespace logquake::kafka
