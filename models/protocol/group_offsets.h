// Committing and fetching a group's offsets. Source: K-API-8, K-API-9, K-MSG-8, K-MSG-9.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/protocol/api_key.h"
#include "models/protocol/errors.h"
#include "models/protocol/ids.h"
#include "models/protocol/record.h"
#include "models/protocol/versions.h"
#include "sim/base/fields.h"

namespace logquake::kafka {

struct OffsetCommitPartition {
  std::int32_t partition_index = 0;
  Offset committed_offset{};
  LeaderEpoch committed_leader_epoch = no_leader_epoch;
  std::optional<std::string> committed_metadata{};
  Timestamp commit_timestamp = no_timestamp;
  bool operator==(const OffsetCommitPartition&) const = default;
  template <class Io>
  void io(Io& io) {
    io("partition_index", partition_index);
    io("committed_offset", committed_offset);
    ignorable_since(io, 6, "committed_leader_epoch", committed_leader_epoch);
    seldom(io, {.since = 1, .until = 1}, "commit_timestamp", commit_timestamp, no_timestamp);
    io("committed_metadata", committed_metadata);
  }
};

struct OffsetCommitTopic {
  std::string name{};
  std::vector<OffsetCommitPartition> partitions{};
  Uuid topic_id{};
  bool operator==(const OffsetCommitTopic&) const = default;
  template <class Io>
  void io(Io& io) {
    versioned(io, {.until = 9, .ignorable = true}, "name", name);
    seldom(io, {.since = 10, .ignorable = true}, "topic_id", topic_id);
    io("partitions", partitions);
  }
};

struct OffsetCommitResponse;

/// Generation -1 with an empty member id is the form of consumers without a group (K-API-8).
struct OffsetCommitRequest {
  static constexpr ApiKey api_key = ApiKey::offset_commit;
  using Response = OffsetCommitResponse;

  std::string group_id{};
  Generation generation_id = no_generation;
  std::string member_id{};
  std::optional<std::string> group_instance_id{};
  std::vector<OffsetCommitTopic> topics{};
  std::int64_t retention_time_ms = -1;  // -1: as the broker keeps offsets
  bool operator==(const OffsetCommitRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    io("group_id", group_id);
    ignorable_since(io, 1, "generation_id", generation_id);
    ignorable_since(io, 1, "member_id", member_id);
    since(io, 7, "group_instance_id", group_instance_id);
    seldom(io, {.since = 2, .until = 4, .ignorable = true}, "retention_time_ms", retention_time_ms,
           -1);
    io("topics", topics);
  }
};

struct OffsetCommitPartitionResult {
  std::int32_t partition_index = 0;
  ErrorCode error_code{};
  bool operator==(const OffsetCommitPartitionResult&) const = default;
  LOGQUAKE_FIELDS(partition_index, error_code);
};

struct OffsetCommitTopicResult {
  std::string name{};
  std::vector<OffsetCommitPartitionResult> partitions{};
  Uuid topic_id{};
  bool operator==(const OffsetCommitTopicResult&) const = default;
  template <class Io>
  void io(Io& io) {
    versioned(io, {.until = 9, .ignorable = true}, "name", name);
    seldom(io, {.since = 10, .ignorable = true}, "topic_id", topic_id);
    io("partitions", partitions);
  }
};

struct OffsetCommitResponse {
  std::int32_t throttle_time_ms = 0;
  std::vector<OffsetCommitTopicResult> topics{};
  bool operator==(const OffsetCommitResponse&) const = default;
  template <class Io>
  void io(Io& io) {
    ignorable_since(io, 3, "throttle_time_ms", throttle_time_ms);
    io("topics", topics);
  }
};

struct OffsetFetchTopic {
  std::string name{};
  std::vector<std::int32_t> partition_indexes{};
  Uuid topic_id{};
  bool operator==(const OffsetFetchTopic&) const = default;
  template <class Io>
  void io(Io& io) {
    versioned(io, {.until = 9, .ignorable = true}, "name", name);
    seldom(io, {.since = 10, .ignorable = true}, "topic_id", topic_id);
    io("partition_indexes", partition_indexes);
  }
};

/// One of several groups, from version 8 on. No list means all topics.
struct OffsetFetchGroup {
  std::string group_id{};
  std::optional<std::string> member_id{};
  std::int32_t member_epoch = -1;
  std::optional<std::vector<OffsetFetchTopic>> topics{};
  bool operator==(const OffsetFetchGroup&) const = default;
  template <class Io>
  void io(Io& io) {
    io("group_id", group_id);
    ignorable_since(io, 9, "member_id", member_id);
    ignorable_since(io, 9, "member_epoch", member_epoch);
    io("topics", topics);
  }
};

struct OffsetFetchResponse;

/// Versions up to 7 ask for one group; later ones have `groups` instead. No list means all topics.
struct OffsetFetchRequest {
  static constexpr ApiKey api_key = ApiKey::offset_fetch;
  using Response = OffsetFetchResponse;

  std::string group_id{};
  std::optional<std::vector<OffsetFetchTopic>> topics{};
  bool require_stable = false;
  std::vector<OffsetFetchGroup> groups{};
  bool operator==(const OffsetFetchRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    versioned(io, {.until = 7}, "group_id", group_id);
    versioned(io, {.until = 7, .nullable_since = 2}, "topics", topics);
    seldom(io, {.since = 8}, "groups", groups);
    since(io, 7, "require_stable", require_stable);
  }
};

/// An unknown offset is -1 with empty metadata and no error (K-API-9).
struct OffsetFetchPartitionResult {
  std::int32_t partition_index = 0;
  Offset committed_offset = no_offset;
  LeaderEpoch committed_leader_epoch = no_leader_epoch;
  std::optional<std::string> metadata{};
  ErrorCode error_code{};
  bool operator==(const OffsetFetchPartitionResult&) const = default;
  template <class Io>
  void io(Io& io) {
    io("partition_index", partition_index);
    io("committed_offset", committed_offset);
    ignorable_since(io, 5, "committed_leader_epoch", committed_leader_epoch);
    io("metadata", metadata);
    io("error_code", error_code);
  }
};

struct OffsetFetchTopicResult {
  std::string name{};
  std::vector<OffsetFetchPartitionResult> partitions{};
  Uuid topic_id{};
  bool operator==(const OffsetFetchTopicResult&) const = default;
  template <class Io>
  void io(Io& io) {
    versioned(io, {.until = 9, .ignorable = true}, "name", name);
    seldom(io, {.since = 10, .ignorable = true}, "topic_id", topic_id);
    io("partitions", partitions);
  }
};

/// One of several groups, from version 8 on.
struct OffsetFetchGroupResult {
  std::string group_id{};
  std::vector<OffsetFetchTopicResult> topics{};
  ErrorCode error_code{};
  bool operator==(const OffsetFetchGroupResult&) const = default;
  LOGQUAKE_FIELDS(group_id, topics, error_code);
};

struct OffsetFetchResponse {
  std::int32_t throttle_time_ms = 0;
  std::vector<OffsetFetchTopicResult> topics{};
  ErrorCode error_code{};
  std::vector<OffsetFetchGroupResult> groups{};
  bool operator==(const OffsetFetchResponse&) const = default;
  template <class Io>
  void io(Io& io) {
    ignorable_since(io, 3, "throttle_time_ms", throttle_time_ms);
    versioned(io, {.until = 7}, "topics", topics);
    versioned(io, {.since = 2, .until = 7, .ignorable = true}, "error_code", error_code);
    seldom(io, {.since = 8}, "groups", groups);
  }
};

}  // namespace logquake::kafka
