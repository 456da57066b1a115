#include "models/client/transaction_manager.h"

#include <algorithm>
#include <utility>

#include "models/client/transaction_facts.h"
#include "models/protocol/api_versions.h"
#include "models/protocol/by_topic.h"
#include "models/protocol/init_producer_id.h"
#include "models/protocol/milliseconds.h"

namespace logquake::kafka {

namespace {

constexpr std::int16_t version_of_v1 = 3;  // of each request, as a 3.7 client sends it

ErrorCode first_error(const AddPartitionsToTxnResponse& response) {
  for (const auto& topic : response.results_by_topic) {
    for (const auto& [number, error] : topic.results_by_partition) {
      if (error != ErrorCode::none && error != ErrorCode::operation_not_attempted) return error;
    }
  }
  return ErrorCode::none;
}

ErrorCode first_error(const TxnOffsetCommitResponse& response) {
  for (const auto& topic : response.topics) {
    for (const auto& [number, error] : topic.partitions) {
      if (error != ErrorCode::none) return error;
    }
  }
  return ErrorCode::none;
}

template <class Response>
ErrorCode first_error(const Response& response) {
  return response.error_code;
}

// Of a coordinator's errors. Source: K-TXN-61.
bool is_abortable(ErrorCode error) {
  return error == ErrorCode::illegal_generation || error == ErrorCode::unknown_member_id ||
         error == ErrorCode::fenced_instance_id || error == ErrorCode::transaction_abortable ||
         error == ErrorCode::topic_authorization_failed ||
         error == ErrorCode::group_authorization_failed;
}

}  // namespace

TransactionManager::TransactionManager(ClusterClient& cluster, const ProducerConfig& config,
                                       std::int64_t session)
    : cluster_(cluster),
      node_(cluster.node()),
      config_(config),
      id_(config.transactional_id.value_or("")),
      client_(config_.client.client_id),
      session_(session) {}

// ---- requests ----

Outcome<BrokerConnection*> TransactionManager::connect_to(const Coordinator& coordinator) {
  if (!coordinators_.contains(coordinator)) {
    const auto found =
        cluster_.call_any(FindCoordinatorRequest{coordinator.second, coordinator.first});
    if (!found) return found.error();
    if (found->error_code != ErrorCode::none) return Error{found->error_code, "FindCoordinator"};
    coordinators_[coordinator] = {found->host, static_cast<std::uint16_t>(found->port)};
  }
  BrokerConnection& connection = cluster_.coordinator(coordinators_.at(coordinator));
  if (connection.connect() && !is_closed_) return &connection;
  coordinators_.erase(coordinator);
  return Error{ErrorCode::coordinator_not_available};
}

template <class Request>
Outcome<typename Request::Response> TransactionManager::call_once(const Coordinator& coordinator,
                                                                  std::int16_t version,
                                                                  const Request& request) {
  const auto connected = connect_to(coordinator);
  if (!connected) return connected.error();
  BrokerConnection& connection = **connected;
  const auto sent = connection.send_in(version, request);
  auto response =
      sent ? connection.await<typename Request::Response>(*sent, config_.client.request_timeout)
           : sent.error();
  if (!response) note_lost(Request::api_key);
  const auto error = response ? first_error(*response) : ErrorCode::coordinator_not_available;
  if (error == ErrorCode::none) return std::move(*response);
  if (error == ErrorCode::not_coordinator || error == ErrorCode::coordinator_not_available ||
      error == ErrorCode::request_timed_out)
    coordinators_.erase(coordinator);
  return Error{error, std::string(name_of(Request::api_key))};
}

template <class Request>
Outcome<typename Request::Response> TransactionManager::call(const Coordinator& coordinator,
                                                             std::int16_t version,
                                                             const Request& request,
                                                             Instant deadline) {
  while (true) {
    auto response = call_once(coordinator, version, request);
    if (response) return response;
    const Error& error = response.error();
    if (!is_retriable(error.code)) return fail(error, !is_abortable(error.code));
    if (is_closed_ || node_.now() >= deadline)
      return Error{ErrorCode::request_timed_out,
                   format("Timeout expired while awaiting {}; the last error was {}",
                          name_of(Request::api_key), name_of(error.code))};
    node_.sleep_for(config_.client.retry_backoff);
  }
}

void TransactionManager::note_lost(ApiKey request) {
  node_.record(client::TransactionRequestLost{client_, session_, std::string(name_of(request))});
}

// ---- states ----

Error TransactionManager::fail(const Error& error, bool is_fatal) {
  if (state_ == State::fatal || (error_ && !is_fatal)) return error;
  error_ = error;
  if (is_fatal) state_ = State::fatal;
  node_.record(client::TransactionFailed{client_, session_, error.code, is_fatal});
  return error;
}

Error TransactionManager::wrong_state() const {
  return error_.value_or(
      Error{ErrorCode::invalid_request, "Invalid transition of the transaction's state"});
}

Outcome<> TransactionManager::check_open() const {
  if (state_ != State::in_transaction || error_) return wrong_state();
  return {};
}

void TransactionManager::on_send_failed(const Error& error) {
  const bool was_dropped = is_doomed() && error.code == ErrorCode::transaction_abortable;
  if (state_ == State::uninitialized || state_ == State::ready || was_dropped) return;
  needs_new_epoch_ = true;
  fail(error, error.code == ErrorCode::invalid_producer_id_mapping ||
                  error.code == ErrorCode::transactional_id_authorization_failed);
}

Outcome<> TransactionManager::choose_protocol(Instant deadline) {
  const auto versions = call(own_coordinator(), -1, ApiVersionsRequest{}, deadline);
  if (!versions) return versions.error();
  is_v2_ = std::ranges::any_of(versions->finalized_features, [](const auto& feature) {
    return feature.name == "transaction.version" && feature.max_version_level >= 2;
  });
  return {};
}

Outcome<> TransactionManager::raise_epoch(Instant deadline) {
  const auto response = call(
      own_coordinator(), -1,
      InitProducerIdRequest{id_, milliseconds(config_.transaction_timeout), producer_id_, epoch_},
      deadline);
  if (!response) return response.error();
  producer_id_ = response->producer_id;
  epoch_ = response->producer_epoch;
  return {};
}

Outcome<> TransactionManager::init() {
  if (state_ != State::uninitialized) return wrong_state();
  const auto deadline = deadline_after(node_.now(), config_.max_block);
  node_.record(client::TransactionsInitializing{client_, session_, id_});
  if (auto chosen = choose_protocol(deadline); !chosen) return chosen;
  if (auto raised = raise_epoch(deadline); !raised) return raised;
  state_ = State::ready;
  return {};
}

Outcome<> TransactionManager::begin() {
  if (state_ != State::ready) return wrong_state();
  state_ = State::in_transaction;
  node_.record(client::TransactionBegan{client_, session_, producer_id_, epoch_, is_v2_});
  return {};
}

bool TransactionManager::include(const TopicPartition& partition) {
  if (is_v2_) has_started_ = true;
  return !may_send(partition) && to_add_.insert(partition).second;
}

bool TransactionManager::add_partitions() {
  // An attempt without an answer may have succeeded, so it is repeated even for an abort.
  if (state_ == State::fatal || (is_doomed() && !is_adding_)) to_add_.clear();
  if (to_add_.empty()) return std::exchange(is_adding_, false);
  is_adding_ = true;
  const auto partitions = to_add_;
  const auto response =
      call_once(own_coordinator(), version_of_v1,
                AddPartitionsToTxnRequest{
                    {}, id_, producer_id_, epoch_, by_topic<AddPartitionsToTxnTopic>(partitions)});
  if (!response && is_retriable(response.error().code)) {
    node_.sleep_for(response.is(ErrorCode::concurrent_transactions) ? 20ms
                                                                    : config_.client.retry_backoff);
    return true;
  }
  is_adding_ = false;
  if (response) {
    has_started_ = true;
    for (const auto& each : partitions) added_.insert(to_add_.extract(each));
  } else {
    fail(response.error(), !is_abortable(response.error().code));
  }
  return true;
}

Outcome<> TransactionManager::send_offsets(const Offsets& offsets,
                                           const ConsumerGroupMetadata& group) {
  if (auto open = check_open(); !open || offsets.empty()) return open;
  const auto deadline = deadline_after(node_.now(), config_.max_block);
  TxnOffsetCommitRequest request{id_,
                                 group.group_id,
                                 producer_id_,
                                 epoch_,
                                 group.generation,
                                 group.member_id,
                                 group.group_instance_id};
  for (const auto& [partition, next] : offsets) {
    node_.record(
        client::TransactionOffsetSent{client_, session_, group.group_id, partition, next.offset});
    if (request.topics.empty() || request.topics.back().name != partition.topic)
      request.topics.push_back({partition.topic});
    request.topics.back().partitions.push_back(
        {partition.partition, next.offset, next.leader_epoch, next.metadata});
  }
  if (!is_v2_) {
    const auto added =
        call(own_coordinator(), version_of_v1,
             AddOffsetsToTxnRequest{id_, producer_id_, epoch_, group.group_id}, deadline);
    // After a timeout nobody knows whether there is a transaction to abort.
    if (!added) return fail(added.error(), !is_abortable(added.error().code));
  }
  has_started_ = true;
  const auto sent = call({CoordinatorKeyType::group, group.group_id},
                         is_v2_ ? txn_offset_commit_of_v2 : version_of_v1, request, deadline);
  if (!sent) return fail(sent.error(), false);
  return {};
}

Outcome<> TransactionManager::prepare_end(bool commits) {
  const State wanted = commits ? State::committing : State::aborting;
  const bool gives_up_commit = state_ == State::committing && error_;
  if ((commits && error_) ||
      (state_ != State::in_transaction && state_ != wanted && !gives_up_commit))
    return wrong_state();
  state_ = wanted;
  return {};
}

Outcome<> TransactionManager::end(bool commits, Instant deadline) {
  if (state_ == State::fatal || is_closed_ || (commits && error_)) return wrong_state();
  node_.record(client::TransactionEnding{client_, session_, commits});
  if (has_started_) {
    const auto ended = call(own_coordinator(), is_v2_ ? end_txn_of_v2 : version_of_v1,
                            EndTxnRequest{id_, producer_id_, epoch_, commits}, deadline);
    if (!ended) return ended.error();
    has_started_ = false;
    if (is_v2_) {
      producer_id_ = ended->producer_id;
      epoch_ = ended->producer_epoch;
    }
  }
  if (needs_new_epoch_ && !is_v2_) {
    if (auto raised = raise_epoch(deadline); !raised) return raised;
  }
  needs_new_epoch_ = false;
  to_add_.clear();
  added_.clear();
  error_.reset();
  state_ = State::ready;
  node_.record(client::TransactionEnded{client_, session_, commits});
  return {};
}

}  // namespace logquake::kafka
