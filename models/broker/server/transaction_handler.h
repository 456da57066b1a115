// The requests of transactions, with the errors that each version knows. Source: K-API-22 to 28.
#pragma once

#include <string>
#include <vector>

#include "models/broker/coordinator/group_coordinator.h"
#include "models/broker/server/request_dispatcher.h"
#include "models/broker/transactions/transaction_verifier.h"

namespace logquake::kafka {

struct TransactionHandler {
  sim::Node& node;
  const BrokerConfig& config;
  const MetadataImage& metadata;
  ReplicaManager& replicas;
  ProducerIds& producer_ids;
  TransactionCoordinator& coordinator;
  TransactionVerifier& verifier;
  GroupCoordinator& groups;

  /// This must outlive the dispatcher.
  void serve(RequestDispatcher& dispatcher);

 private:
  InitProducerIdResponse handle(const InitProducerIdRequest& request, std::int16_t version);
  AddPartitionsToTxnResponse handle(const AddPartitionsToTxnRequest& request, std::int16_t version);
  AddOffsetsToTxnResponse handle(const AddOffsetsToTxnRequest& request, std::int16_t version);
  EndTxnResponse handle(const EndTxnRequest& request, std::int16_t version);
  TxnOffsetCommitResponse handle(const TxnOffsetCommitRequest& request, std::int16_t version);
  WriteTxnMarkersResponse handle(const WriteTxnMarkersRequest& request, std::int16_t version);

  std::vector<AddPartitionsToTxnTopicResult> add(const AddPartitionsToTxnTransaction& transaction,
                                                 std::int16_t version);
  Outcome<AppendConditions> admit_offsets(const TxnOffsetCommitRequest& request,
                                          std::int16_t version);
  WrittenTxnMarker write(const WritableTxnMarker& marker);
  Outcome<PendingAppend> append(const TopicPartition& partition, Bytes batch,
                                const AppendConditions& conditions);
  TopicPartition home_of(const std::string& group) const {
    return {std::string(offsets_topic), groups.groups().home_of(group)};
  }
};

}  // namespace logquake::kafka
