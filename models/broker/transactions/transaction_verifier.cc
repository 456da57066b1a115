#include "models/broker/transactions/transaction_verifier.h"

#include "models/broker/transaction_defects.h"
#include "models/broker/transaction_probes.h"

namespace logquake::kafka {
namespace {

struct VerifierMistakes {
  bool verifies_nothing;
};

}  // namespace

TransactionVerifier::TransactionVerifier(sim::Node& node, const BrokerConfig& config,
                                         const MetadataImage& metadata)
    : node_(node),
      config_(config),
      metadata_(metadata),
      channels_(node, metadata, format("AddPartitionsManager-client-{}", config.broker_id)) {}

Outcome<AppendConditions> TransactionVerifier::admit(const std::string& id,
                                                     const wire::BatchHeader& header,
                                                     Partition& partition, bool is_v2) {
  if (!partition.replica().is_leader()) return Error{ErrorCode::not_leader_or_follower};
  const VerifierMistakes mistakes{.verifies_nothing = node_.has(verification_skipped)};
  if (!is_v2 && (!config_.transactions.verifies_partitions || mistakes.verifies_nothing))
    return AppendConditions{};
  const auto& transactions = partition.log().transactions();
  const auto epoch = partition.log().producers().epoch_of(header.producer_id);
  const bool is_kafka_4 = config_.release.is_kafka_4();
  if (is_kafka_4 && header.producer_epoch < epoch) return Error{ErrorCode::invalid_producer_epoch};
  const AppendConditions conditions{transactions.last_marker(header.producer_id), is_v2};
  if (transactions.is_open(header.producer_id) && (!is_kafka_4 || header.producer_epoch == epoch))
    return conditions;

  partition.begin_verification(header);
  const AddPartitionsToTxnTransaction transaction{
      id,
      header.producer_id,
      header.producer_epoch,
      !is_v2,
      {{partition.id().topic, {partition.id().partition}}}};
  const Instant deadline = node_.now() + 100ms;
  auto error = ask(transaction);
  while (is_v2 && error == ErrorCode::concurrent_transactions && node_.now() < deadline) {
    node_.probe(txn_verification_retried);
    node_.sleep_for(20ms);
    error = ask(transaction);
  }
  node_.yield(after_verification);
  // Under v2 the marker of the previous transaction often arrives meanwhile. A marker of this one raises the epoch, so no guard is needed.
  if (error == ErrorCode::none) return is_v2 ? AppendConditions{.is_v2 = true} : conditions;
  if (error == ErrorCode::producer_fenced) return Error{ErrorCode::invalid_producer_epoch};
  if (error == ErrorCode::concurrent_transactions)
    return Error{is_v2 ? error : ErrorCode::not_enough_replicas};
  return Error{is_retriable(error) ? ErrorCode::not_enough_replicas : error};
}

ErrorCode TransactionVerifier::ask(const AddPartitionsToTxnTransaction& transaction) {
  const auto* home =
      metadata_.partition(transaction_partition(transaction.transactional_id, metadata_, config_));
  Channel* channel = home == nullptr ? nullptr : channels_.to(home->leader);
  if (channel == nullptr) return ErrorCode::coordinator_not_available;
  const auto response =
      channel->call(AddPartitionsToTxnRequest{{transaction}}, config_.request_timeout);
  if (!response) return ErrorCode::network_exception;
  return response->results_by_transaction.front()
      .topic_results.front()
      .results_by_partition.front()
      .partition_error_code;
}

}  // namespace logquake::kafka
