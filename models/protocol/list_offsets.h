// ListOffsets: the offset for a timestamp, the earliest, the latest. Source: K-API-2a, 2b, K-MSG-2.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "models/protocol/api_key.h"
#include "models/protocol/errors.h"
#include "models/protocol/fetch.h"
#include "models/protocol/ids.h"
#include "models/protocol/record.h"
#include "models/protocol/versions.h"
#include "sim/base/fields.h"

namespace logquake::kafka {

// Timestamps with a meaning. Source: K-API-2a.
inline constexpr Timestamp latest_timestamp = -1;
inline constexpr Timestamp earliest_timestamp = -2;
inline constexpr Timestamp max_timestamp_timestamp = -3;

struct ListOffsetsPartition {
  std::int32_t partition_index = 0;
  LeaderEpoch current_leader_epoch = no_leader_epoch;
  Timestamp timestamp{};
  std::int32_t max_num_offsets = 1;
  bool operator==(const ListOffsetsPartition&) const = default;
  template <class Io>
  void io(Io& io) {
    io("partition_index", partition_index);
    ignorable_since(io, 4, "current_leader_epoch", current_leader_epoch);
    io("timestamp", timestamp);
    seldom(io, {.until = 0}, "max_num_offsets", max_num_offsets, 1);
  }
};

struct ListOffsetsTopic {
  std::string name{};
  std::vector<ListOffsetsPartition> partitions{};
  bool operator==(const ListOffsetsTopic&) const = default;
  LOGQUAKE_FIELDS(name, partitions);
};

struct ListOffsetsResponse;

struct ListOffsetsRequest {
  static constexpr ApiKey api_key = ApiKey::list_offsets;
  using Response = ListOffsetsResponse;

  BrokerId replica_id = consumer_replica;
  IsolationLevel isolation_level = IsolationLevel::read_uncommitted;
  std::vector<ListOffsetsTopic> topics{};
  std::int32_t timeout_ms = 0;
  bool operator==(const ListOffsetsRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    io("replica_id", replica_id);
    since(io, 2, "isolation_level", isolation_level);
    io("topics", topics);
    seldom(io, {.since = 10, .ignorable = true}, "timeout_ms", timeout_ms);
  }
};

struct ListOffsetsPartitionResult {
  std::int32_t partition_index = 0;
  ErrorCode error_code{};
  Timestamp timestamp = no_timestamp;
  Offset offset = no_offset;
  LeaderEpoch leader_epoch = no_leader_epoch;
  std::vector<Offset> old_style_offsets{};  // version 0 has a list instead of timestamp and offset
  bool operator==(const ListOffsetsPartitionResult&) const = default;
  template <class Io>
  void io(Io& io) {
    io("partition_index", partition_index);
    io("error_code", error_code);
    seldom(io, {.until = 0}, "old_style_offsets", old_style_offsets);
    since(io, 1, "timestamp", timestamp);
    since(io, 1, "offset", offset);
    since(io, 4, "leader_epoch", leader_epoch);
  }
};

struct ListOffsetsTopicResult {
  std::string name{};
  std::vector<ListOffsetsPartitionResult> partitions{};
  bool operator==(const ListOffsetsTopicResult&) const = default;
  LOGQUAKE_FIELDS(name, partitions);
};

struct ListOffsetsResponse {
  std::int32_t throttle_time_ms = 0;
  std::vector<ListOffsetsTopicResult> topics{};
  bool operator==(const ListOffsetsResponse&) const = default;
  template <class Io>
  void io(Io& io) {
    ignorable_since(io, 2, "throttle_time_ms", throttle_time_ms);
    io("topics", topics);
  }
};

}  // namespace logquake::kafka
