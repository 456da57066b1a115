// What brokers ask the share coordinator. Source: K-SHR-9, K-SHR-10.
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

enum class RecordState : std::int8_t {
  available = 0,
  acquired = 1,
  acknowledged = 2,
  archived = 4
};

/// The start offset of a share partition that has not been fetched yet.
inline constexpr std::int64_t no_start_offset = -1;

struct StateBatch {
  std::int64_t first_offset = 0;
  std::int64_t last_offset = 0;
  RecordState delivery_state{};
  std::int16_t delivery_count = 0;
  bool operator==(const StateBatch&) const = default;
  LOGQUAKE_FIELDS(first_offset, last_offset, delivery_state, delivery_count);
};

struct StateChanged {
  std::int32_t partition = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  bool operator==(const StateChanged&) const = default;
  LOGQUAKE_FIELDS(partition, error_code, error_message);
};

struct StateRead {
  std::int32_t partition = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::int32_t state_epoch = 0;
  std::int64_t start_offset = 0;
  std::vector<StateBatch> state_batches{};
  bool operator==(const StateRead&) const = default;
  LOGQUAKE_FIELDS(partition, error_code, error_message, state_epoch, start_offset, state_batches);
};

struct StateSummary {
  std::int32_t partition = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::int32_t state_epoch = 0;
  LeaderEpoch leader_epoch{};
  std::int64_t start_offset = no_start_offset;
  std::int32_t delivery_complete_count = -1;
  bool operator==(const StateSummary&) const = default;
  template <class Io>
  void io(Io& io) {
    io("partition", partition);
    io("error_code", error_code);
    io("error_message", error_message);
    io("state_epoch", state_epoch);
    io("leader_epoch", leader_epoch);
    io("start_offset", start_offset);
    ignorable_since(io, 1, "delivery_complete_count", delivery_complete_count);
  }
};

struct InitializeState {
  static constexpr ApiKey api_key = ApiKey::initialize_share_group_state;
  using Result = StateChanged;
  std::int32_t partition = 0;
  std::int32_t state_epoch = 0;
  std::int64_t start_offset = no_start_offset;
  bool operator==(const InitializeState&) const = default;
  LOGQUAKE_FIELDS(partition, state_epoch, start_offset);
};

struct ReadState {
  static constexpr ApiKey api_key = ApiKey::read_share_group_state;
  using Result = StateRead;
  std::int32_t partition = 0;
  LeaderEpoch leader_epoch{};
  bool operator==(const ReadState&) const = default;
  LOGQUAKE_FIELDS(partition, leader_epoch);
};

struct WriteState {
  static constexpr ApiKey api_key = ApiKey::write_share_group_state;
  using Result = StateChanged;
  std::int32_t partition = 0;
  std::int32_t state_epoch = 0;
  LeaderEpoch leader_epoch{};
  std::int64_t start_offset = 0;
  std::int32_t delivery_complete_count = -1;
  std::vector<StateBatch> state_batches{};
  bool operator==(const WriteState&) const = default;
  template <class Io>
  void io(Io& io) {
    io("partition", partition);
    io("state_epoch", state_epoch);
    io("leader_epoch", leader_epoch);
    io("start_offset", start_offset);
    ignorable_since(io, 1, "delivery_complete_count", delivery_complete_count);
    io("state_batches", state_batches);
  }
};

struct DeleteState {
  static constexpr ApiKey api_key = ApiKey::delete_share_group_state;
  using Result = StateChanged;
  std::int32_t partition = 0;
  bool operator==(const DeleteState&) const = default;
  LOGQUAKE_FIELDS(partition);
};

struct SummarizeState {
  static constexpr ApiKey api_key = ApiKey::read_share_group_state_summary;
  using Result = StateSummary;
  std::int32_t partition = 0;
  LeaderEpoch leader_epoch{};
  bool operator==(const SummarizeState&) const = default;
  LOGQUAKE_FIELDS(partition, leader_epoch);
};

template <class Entry>
struct StateTopic {
  Uuid topic_id{};
  std::vector<Entry> partitions{};
  bool operator==(const StateTopic&) const = default;
  LOGQUAKE_FIELDS(topic_id, partitions);
};

template <class Operation>
struct ShareStateResponse {
  std::vector<StateTopic<typename Operation::Result>> results{};
  bool operator==(const ShareStateResponse&) const = default;
  LOGQUAKE_FIELDS(results);
};

/// The five requests differ only in what they say about each partition.
template <class Operation>
struct ShareStateRequest {
  static constexpr ApiKey api_key = Operation::api_key;
  using Response = ShareStateResponse<Operation>;
  std::string group_id{};
  std::vector<StateTopic<Operation>> state_topics{};
  bool operator==(const ShareStateRequest&) const = default;
  LOGQUAKE_FIELDS(group_id, state_topics);
};

}  // namespace logquake::kafka
