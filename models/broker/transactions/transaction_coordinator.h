// Coordinates the transactional ids whose partition of __transaction_state this broker leads: stores
// what transaction_rules.h decides. Source: K-TXN-12, 13, 17 to 20.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/broker/coordinator/internal_topic.h"
#include "models/broker/metadata/producer_ids.h"
#include "models/broker/replication/replica_manager.h"
#include "models/broker/transactions/marker_sender.h"
#include "models/broker/transactions/transaction_rules.h"
#include "models/protocol/transaction_admin.h"

namespace logquake::kafka {

/// Requests block until their transition is replicated.
class TransactionCoordinator {
 public:
  TransactionCoordinator(sim::Node& node, const BrokerConfig& config, const MetadataImage& metadata,
                         ReplicaManager& replicas, ProducerIds& producer_ids);

  /// Does not block. The background tasks start with the first partition.
  void on_leadership(const TopicPartition& partition, LeaderEpoch epoch, bool leads);

  InitProducerIdResponse init(const std::string& id, const InitProducerIdRequest& request);
  ErrorCode add(const std::string& id, ProducerIdentity producer,
                const std::set<TopicPartition>& partitions);
  ErrorCode verify(const std::string& id, ProducerIdentity producer,
                   const TopicPartition& partition);
  EndTxnResponse end(const EndTxnRequest& request, bool is_v2);

  DescribeTransactionsResponse handle(const DescribeTransactionsRequest& request);
  ListTransactionsResponse handle(const ListTransactionsRequest& request) const;

 private:
  struct Entry {
    TransactionState state;
    bool is_pending = false;
  };
  using Shard = std::map<std::string, Entry>;
  using Term = InternalTopic<Shard>::Term;

  std::int32_t partition_of(const std::string& id) const;
  /// Errors: INVALID_REQUEST, NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, INVALID_PRODUCER_ID_MAPPING.
  Outcome<Entry*> find(const std::string& id);
  /// -1 where the id needs none. May block.
  Outcome<ProducerId> fresh_id_for(const std::string& id, bool may_be_new);
  TransactionRules rules_for(const Entry& entry, ProducerId fresh_id = no_producer_id) const;
  ErrorCode perform(const std::string& id, const TransactionStep& step);
  ErrorCode store(const std::string& id, const std::optional<TransactionState>& next);
  void take_effect(const std::string& id, const TransactionState& state);
  void complete(Term term, const std::string& id, const TransactionState& state);
  std::optional<Shard> load(const TopicPartition& partition, const IsWanted& is_wanted);
  void start();
  void abort_if_timed_out(const std::string& id);
  void expire_if_unused(const std::string& id);
  std::vector<std::string> ids() const;
  Timestamp now() const { return unix_milliseconds(node_.wall_clock()); }

  sim::Node& node_;
  const BrokerConfig& config_;
  const MetadataImage& metadata_;
  ReplicaManager& replicas_;
  ProducerIds& producer_ids_;
  MarkerSender markers_;
  InternalTopic<Shard> topic_;
  bool is_started_ = false;
};

/// The partition of __transaction_state that holds the id.
TopicPartition transaction_partition(const std::string& id, const MetadataImage& metadata,
                                     const BrokerConfig& config);

}  // namespace logquake::kafka
