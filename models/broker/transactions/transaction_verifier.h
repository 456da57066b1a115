// Before a transaction's first batch on a partition, the leader asks the coordinator: under v1 whether
// the partition was added, under v2 to add it. Source: K-API-P4, K-TXN-51, K-TXN-52, K-LOG-52.
#pragma once

#include <string>

#include "models/broker/transactions/transaction_coordinator.h"

namespace logquake::kafka {

class TransactionVerifier {
 public:
  TransactionVerifier(sim::Node& node, const BrokerConfig& config, const MetadataImage& metadata);

  /// The conditions under which the batch may be appended. Blocks. Errors: INVALID_PRODUCER_EPOCH, INVALID_PRODUCER_ID_MAPPING, INVALID_TXN_STATE, TRANSACTION_ABORTABLE, CONCURRENT_TRANSACTIONS (v2), NOT_ENOUGH_REPLICAS (no answer).
  Outcome<AppendConditions> admit(const std::string& id, const wire::BatchHeader& header,
                                  Partition& partition, bool is_v2);

 private:
  ErrorCode ask(const AddPartitionsToTxnTransaction& transaction);

  sim::Node& node_;
  const BrokerConfig& config_;
  const MetadataImage& metadata_;
  BrokerChannels channels_;
};

}  // namespace logquake::kafka
