// Transactions: what producers ask of their coordinator, and coordinators of the partitions'
// leaders. Source: K-API-24 to 28, K-MSG-24 to 28.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/protocol/api_key.h"
#include "models/protocol/errors.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/ids.h"
#include "models/protocol/versions.h"
#include "sim/base/fields.h"

namespace logquake::kafka {

struct AddPartitionsToTxnTopic {
  std::string name{};
  std::vector<std::int32_t> partitions{};
  bool operator==(const AddPartitionsToTxnTopic&) const = default;
  LOGQUAKE_FIELDS(name, partitions);
};

struct AddPartitionsToTxnTransaction {
  std::string transactional_id{};
  ProducerId producer_id{};
  ProducerEpoch producer_epoch{};
  bool verify_only = false;
  std::vector<AddPartitionsToTxnTopic> topics{};
  bool operator==(const AddPartitionsToTxnTransaction&) const = default;
  LOGQUAKE_FIELDS(transactional_id, producer_id, producer_epoch, verify_only, topics);
};

struct AddPartitionsToTxnResponse;

/// Clients send versions up to 3, for one transaction; brokers version 4, which has `transactions`.
struct AddPartitionsToTxnRequest {
  static constexpr ApiKey api_key = ApiKey::add_partitions_to_txn;
  using Response = AddPartitionsToTxnResponse;

  std::vector<AddPartitionsToTxnTransaction> transactions{};
  std::string transactional_id{};
  ProducerId producer_id{};
  ProducerEpoch producer_epoch{};
  std::vector<AddPartitionsToTxnTopic> topics{};
  bool operator==(const AddPartitionsToTxnRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    since(io, 4, "transactions", transactions);
    versioned(io, {.until = 3}, "transactional_id", transactional_id);
    versioned(io, {.until = 3}, "producer_id", producer_id);
    versioned(io, {.until = 3}, "producer_epoch", producer_epoch);
    versioned(io, {.until = 3}, "topics", topics);
  }
};

struct AddPartitionsToTxnPartitionResult {
  std::int32_t partition_index = 0;
  ErrorCode partition_error_code{};
  bool operator==(const AddPartitionsToTxnPartitionResult&) const = default;
  LOGQUAKE_FIELDS(partition_index, partition_error_code);
};

struct AddPartitionsToTxnTopicResult {
  std::string name{};
  std::vector<AddPartitionsToTxnPartitionResult> results_by_partition{};
  bool operator==(const AddPartitionsToTxnTopicResult&) const = default;
  LOGQUAKE_FIELDS(name, results_by_partition);
};

struct AddPartitionsToTxnResult {
  std::string transactional_id{};
  std::vector<AddPartitionsToTxnTopicResult> topic_results{};
  bool operator==(const AddPartitionsToTxnResult&) const = default;
  LOGQUAKE_FIELDS(transactional_id, topic_results);
};

struct AddPartitionsToTxnResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  std::vector<AddPartitionsToTxnResult> results_by_transaction{};
  std::vector<AddPartitionsToTxnTopicResult> results_by_topic{};
  bool operator==(const AddPartitionsToTxnResponse&) const = default;
  template <class Io>
  void io(Io& io) {
    io("throttle_time_ms", throttle_time_ms);
    ignorable_since(io, 4, "error_code", error_code);
    since(io, 4, "results_by_transaction", results_by_transaction);
    versioned(io, {.until = 3}, "results_by_topic", results_by_topic);
  }
};

struct AddOffsetsToTxnResponse;

struct AddOffsetsToTxnRequest {
  static constexpr ApiKey api_key = ApiKey::add_offsets_to_txn;
  using Response = AddOffsetsToTxnResponse;

  std::string transactional_id{};
  ProducerId producer_id{};
  ProducerEpoch producer_epoch{};
  std::string group_id{};
  bool operator==(const AddOffsetsToTxnRequest&) const = default;
  LOGQUAKE_FIELDS(transactional_id, producer_id, producer_epoch, group_id);
};

struct AddOffsetsToTxnResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  bool operator==(const AddOffsetsToTxnResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, error_code);
};

struct EndTxnResponse;

struct EndTxnRequest {
  static constexpr ApiKey api_key = ApiKey::end_txn;
  using Response = EndTxnResponse;

  std::string transactional_id{};
  ProducerId producer_id{};
  ProducerEpoch producer_epoch{};
  bool committed = false;
  bool operator==(const EndTxnRequest&) const = default;
  LOGQUAKE_FIELDS(transactional_id, producer_id, producer_epoch, committed);
};

struct EndTxnResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  ProducerId producer_id = no_producer_id;
  ProducerEpoch producer_epoch = no_producer_epoch;
  bool operator==(const EndTxnResponse&) const = default;
  template <class Io>
  void io(Io& io) {
    io("throttle_time_ms", throttle_time_ms);
    io("error_code", error_code);
    seldom(io, {.since = 5, .ignorable = true}, "producer_id", producer_id, no_producer_id);
    seldom(io, {.since = 5, .ignorable = true}, "producer_epoch", producer_epoch,
           no_producer_epoch);
  }
};

struct WritableTxnMarkerTopic {
  std::string name{};
  std::vector<std::int32_t> partition_indexes{};
  bool operator==(const WritableTxnMarkerTopic&) const = default;
  LOGQUAKE_FIELDS(name, partition_indexes);
};

struct WritableTxnMarker {
  ProducerId producer_id{};
  ProducerEpoch producer_epoch{};
  bool transaction_result = false;  // true: committed
  std::vector<WritableTxnMarkerTopic> topics{};
  std::int32_t coordinator_epoch = 0;
  std::int8_t transaction_version = 0;
  bool operator==(const WritableTxnMarker&) const = default;
  template <class Io>
  void io(Io& io) {
    io("producer_id", producer_id);
    io("producer_epoch", producer_epoch);
    io("transaction_result", transaction_result);
    io("topics", topics);
    io("coordinator_epoch", coordinator_epoch);
    seldom(io, {.since = 2, .ignorable = true}, "transaction_version", transaction_version);
  }
};

struct WriteTxnMarkersResponse;

struct WriteTxnMarkersRequest {
  static constexpr ApiKey api_key = ApiKey::write_txn_markers;
  using Response = WriteTxnMarkersResponse;

  std::vector<WritableTxnMarker> markers{};
  bool operator==(const WriteTxnMarkersRequest&) const = default;
  LOGQUAKE_FIELDS(markers);
};

struct WrittenTxnMarker {
  ProducerId producer_id{};
  std::vector<OffsetCommitTopicResult> topics{};
  bool operator==(const WrittenTxnMarker&) const = default;
  LOGQUAKE_FIELDS(producer_id, topics);
};

struct WriteTxnMarkersResponse {
  std::vector<WrittenTxnMarker> markers{};
  bool operator==(const WriteTxnMarkersResponse&) const = default;
  LOGQUAKE_FIELDS(markers);
};

struct TxnOffsetCommitPartition {
  std::int32_t partition_index = 0;
  Offset committed_offset{};
  LeaderEpoch committed_leader_epoch = no_leader_epoch;
  std::optional<std::string> committed_metadata{};
  bool operator==(const TxnOffsetCommitPartition&) const = default;
  template <class Io>
  void io(Io& io) {
    io("partition_index", partition_index);
    io("committed_offset", committed_offset);
    ignorable_since(io, 2, "committed_leader_epoch", committed_leader_epoch);
    io("committed_metadata", committed_metadata);
  }
};

struct TxnOffsetCommitTopic {
  std::string name{};
  std::vector<TxnOffsetCommitPartition> partitions{};
  bool operator==(const TxnOffsetCommitTopic&) const = default;
  LOGQUAKE_FIELDS(name, partitions);
};

struct TxnOffsetCommitResponse;

struct TxnOffsetCommitRequest {
  static constexpr ApiKey api_key = ApiKey::txn_offset_commit;
  using Response = TxnOffsetCommitResponse;

  std::string transactional_id{};
  std::string group_id{};
  ProducerId producer_id{};
  ProducerEpoch producer_epoch{};
  Generation generation_id = no_generation;
  std::string member_id{};
  std::optional<std::string> group_instance_id{};
  std::vector<TxnOffsetCommitTopic> topics{};
  bool operator==(const TxnOffsetCommitRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    io("transactional_id", transactional_id);
    io("group_id", group_id);
    io("producer_id", producer_id);
    io("producer_epoch", producer_epoch);
    since(io, 3, "generation_id", generation_id);
    since(io, 3, "member_id", member_id);
    since(io, 3, "group_instance_id", group_instance_id);
    io("topics", topics);
  }
};

struct TxnOffsetCommitResponse {
  std::int32_t throttle_time_ms = 0;
  std::vector<OffsetCommitTopicResult> topics{};
  bool operator==(const TxnOffsetCommitResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, topics);
};

/// From these versions on a request speaks transaction protocol v2 (KIP-890). Source: K-TXN-50.
inline constexpr std::int16_t produce_of_v2 = 12;
inline constexpr std::int16_t txn_offset_commit_of_v2 = 5;
inline constexpr std::int16_t end_txn_of_v2 = 5;

}  // namespace logquake::kafka
