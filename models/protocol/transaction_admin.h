// Looking at producers and transactions. Source: K-MSG-61, K-MSG-65, K-MSG-66.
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

struct DescribeProducersTopic {
  std::string name{};
  std::vector<std::int32_t> partition_indexes{};
  bool operator==(const DescribeProducersTopic&) const = default;
  LOGQUAKE_FIELDS(name, partition_indexes);
};

struct DescribeProducersResponse;

struct DescribeProducersRequest {
  static constexpr ApiKey api_key = ApiKey::describe_producers;
  using Response = DescribeProducersResponse;

  std::vector<DescribeProducersTopic> topics{};
  bool operator==(const DescribeProducersRequest&) const = default;
  LOGQUAKE_FIELDS(topics);
};

struct ActiveProducer {
  ProducerId producer_id{};
  std::int32_t producer_epoch = 0;  // wider here than elsewhere
  std::int32_t last_sequence = no_sequence;
  Timestamp last_timestamp = no_timestamp;
  std::int32_t coordinator_epoch = 0;
  Offset current_txn_start_offset = no_offset;
  bool operator==(const ActiveProducer&) const = default;
  LOGQUAKE_FIELDS(producer_id, producer_epoch, last_sequence, last_timestamp, coordinator_epoch,
                  current_txn_start_offset);
};

struct DescribeProducersPartitionResult {
  std::int32_t partition_index = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::vector<ActiveProducer> active_producers{};
  bool operator==(const DescribeProducersPartitionResult&) const = default;
  LOGQUAKE_FIELDS(partition_index, error_code, error_message, active_producers);
};

struct DescribeProducersTopicResult {
  std::string name{};
  std::vector<DescribeProducersPartitionResult> partitions{};
  bool operator==(const DescribeProducersTopicResult&) const = default;
  LOGQUAKE_FIELDS(name, partitions);
};

struct DescribeProducersResponse {
  std::int32_t throttle_time_ms = 0;
  std::vector<DescribeProducersTopicResult> topics{};
  bool operator==(const DescribeProducersResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, topics);
};

struct DescribeTransactionsResponse;

struct DescribeTransactionsRequest {
  static constexpr ApiKey api_key = ApiKey::describe_transactions;
  using Response = DescribeTransactionsResponse;

  std::vector<std::string> transactional_ids{};
  bool operator==(const DescribeTransactionsRequest&) const = default;
  LOGQUAKE_FIELDS(transactional_ids);
};

struct DescribedTransactionTopic {
  std::string topic{};
  std::vector<std::int32_t> partitions{};
  bool operator==(const DescribedTransactionTopic&) const = default;
  LOGQUAKE_FIELDS(topic, partitions);
};

struct DescribedTransaction {
  ErrorCode error_code{};
  std::string transactional_id{};
  std::string transaction_state{};
  std::int32_t transaction_timeout_ms = 0;
  Timestamp transaction_start_time_ms = 0;
  ProducerId producer_id{};
  ProducerEpoch producer_epoch{};
  std::vector<DescribedTransactionTopic> topics{};
  bool operator==(const DescribedTransaction&) const = default;
  LOGQUAKE_FIELDS(error_code, transactional_id, transaction_state, transaction_timeout_ms,
                  transaction_start_time_ms, producer_id, producer_epoch, topics);
};

struct DescribeTransactionsResponse {
  std::int32_t throttle_time_ms = 0;
  std::vector<DescribedTransaction> transaction_states{};
  bool operator==(const DescribeTransactionsResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, transaction_states);
};

struct ListTransactionsResponse;

struct ListTransactionsRequest {
  static constexpr ApiKey api_key = ApiKey::list_transactions;
  using Response = ListTransactionsResponse;

  std::vector<std::string> state_filters{};
  std::vector<ProducerId> producer_id_filters{};
  std::int64_t duration_filter = -1;
  std::optional<std::string> transactional_id_pattern{};
  bool operator==(const ListTransactionsRequest&) const = default;
  template <class Io>
  void io(Io& io) {
    io("state_filters", state_filters);
    io("producer_id_filters", producer_id_filters);
    seldom(io, {.since = 1}, "duration_filter", duration_filter, -1);
    seldom(io, {.since = 2}, "transactional_id_pattern", transactional_id_pattern);
  }
};

struct ListedTransaction {
  std::string transactional_id{};
  ProducerId producer_id{};
  std::string transaction_state{};
  bool operator==(const ListedTransaction&) const = default;
  LOGQUAKE_FIELDS(transactional_id, producer_id, transaction_state);
};

struct ListTransactionsResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  std::vector<std::string> unknown_state_filters{};
  std::vector<ListedTransaction> transaction_states{};
  bool operator==(const ListTransactionsResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, error_code, unknown_state_filters, transaction_states);
};

}  // namespace logquake::kafka
