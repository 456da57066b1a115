// The Java producer's transaction state machine, and its requests to the two coordinators.
// Source: K-TXN-1 to 6, K-TXN-42, K-TXN-50, K-TXN-60 to 62.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "models/client/cluster_client.h"
#include "models/client/consumer.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/transactions.h"

namespace logquake::kafka {

class TransactionManager {
 public:
  TransactionManager(ClusterClient& cluster, const ProducerConfig& config, std::int64_t session);

  // The application's calls; see Producer.
  Outcome<> init();
  Outcome<> begin();
  Outcome<> send_offsets(const Offsets& offsets, const ConsumerGroupMetadata& group);
  /// No more records are accepted. end() follows when every batch has its answer.
  Outcome<> prepare_end(bool commits);
  Outcome<> end(bool commits, Instant deadline);
  void close() { is_closed_ = true; }

  // The sender's calls.
  Outcome<> check_open() const;
  /// Whether add_partitions() has new work.
  bool include(const TopicPartition& partition);
  bool may_send(const TopicPartition& partition) const {
    return is_v2_ || added_.contains(partition);
  }
  /// Protocol v1: one attempt at AddPartitionsToTxn. Blocks. False if there was nothing to add.
  bool add_partitions();
  bool is_adding() const { return is_adding_; }
  void on_send_failed(const Error& error);
  void note_lost(ApiKey request);
  /// The transaction cannot commit any more.
  bool is_doomed() const { return error_ || state_ == State::aborting; }
  bool resets_sequences() const { return needs_new_epoch_ || state_ == State::fatal; }

  ProducerId producer_id() const { return producer_id_; }
  ProducerEpoch epoch() const { return epoch_; }
  std::int16_t produce_version() const { return is_v2_ ? produce_of_v2 : std::int16_t{9}; }

 private:
  enum class State : std::uint8_t {
    uninitialized,
    ready,
    in_transaction,
    committing,
    aborting,
    fatal
  };
  using Coordinator = std::pair<CoordinatorKeyType, std::string>;

  Coordinator own_coordinator() const { return {CoordinatorKeyType::transaction, id_}; }
  Outcome<BrokerConnection*> connect_to(const Coordinator& coordinator);
  template <class Request>
  Outcome<typename Request::Response> call_once(const Coordinator& coordinator,
                                                std::int16_t version, const Request& request);
  /// Errors: REQUEST_TIMED_OUT at the deadline; or one that no retry fixes, which fails the transaction.
  template <class Request>
  Outcome<typename Request::Response> call(const Coordinator& coordinator, std::int16_t version,
                                           const Request& request, Instant deadline);
  Outcome<> choose_protocol(Instant deadline);
  Outcome<> raise_epoch(Instant deadline);
  Error fail(const Error& error, bool is_fatal);
  Error wrong_state() const;

  ClusterClient& cluster_;
  sim::Node& node_;
  const ProducerConfig config_;
  const std::string id_;
  const std::string& client_;
  const std::int64_t session_;
  std::map<Coordinator, sim::Address> coordinators_;

  State state_ = State::uninitialized;
  std::optional<Error> error_;
  ProducerId producer_id_ = no_producer_id;
  ProducerEpoch epoch_ = no_producer_epoch;
  std::set<TopicPartition> to_add_;
  std::set<TopicPartition> added_;
  bool is_v2_ = false;
  bool has_started_ = false;  // the coordinator may have it Ongoing
  bool needs_new_epoch_ = false;
  bool is_adding_ = false;
  bool is_closed_ = false;
};

}  // namespace logquake::kafka
