// Every record that a transaction coordinator writes must follow from its state and an open request or
// a timeout, and every response from the state. Source: K-INV-58, K-TXN-11 to K-TXN-19, K-TXN-53 to
// K-TXN-56. After a failover the state is the last record on the coordinator's disk (K-OPS-85).
#include <map>
#include <set>

#include "harness/scenario/step_checker.h"
#include "models/broker/facts.h"
#include "models/broker/storage_facts.h"
#include "models/broker/transaction_facts.h"
#include "models/broker/transactions/transaction_state.h"
#include "models/protocol/init_producer_id.h"
#include "models/protocol/internal_topics.h"
#include "models/protocol/request_steps.h"
#include "models/protocol/transactions.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/kafka/checkers/precondition.h"
#include "scenarios/kafka/checkers/request_checkers.h"
#include "scenarios/kafka/checkers/stored_batches.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class TransactionsFollowRequests : public StepChecker {
 public:
  explicit TransactionsFollowRequests(Duration id_expiration) : id_expiration_(id_expiration) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::RequestTaken, kafka::RequestHandled, kafka::BatchAppended,
                       kafka::TransactionStateChanged, kafka::LogLoaded, kafka::BecameLeader,
                       kafka::LogDirectoryFailed, kafka::LogsClosed, sim::NodeStarted,
                       sim::FaultStruck>();
    if (const auto* opened = event.as<kafka::LogLoaded>()) {
      if (is_own(opened->partition))
        brokers_[event.node].folders[opened->partition] = opened->folder;
    } else if (const auto* struck = event.as<sim::FaultStruck>()) {
      has_lying_disk_ = has_lying_disk_ || DiskDamage::is_lie(*struck);
    } else if (event.as<sim::NodeStarted>() != nullptr) {
      brokers_.erase(event.node);
    } else if (const auto broker = brokers_.find(event.node);
               broker != brokers_.end() && broker->second.is_known && !has_lying_disk_) {
      follow(broker->second, event, findings);
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    if (records_ > 0)
      findings.promise(
          "K-INV-58",
          Phrase("{} transaction states, each caused by a valid request or a timeout", records_));
  }

 private:
  using State = kafka::TransactionState;
  using Phase = kafka::TransactionPhase;
  /// Any request to a coordinator.
  struct Request {
    std::string id;
    kafka::ProducerId producer;
    kafka::ProducerEpoch epoch;
    Phase wanted{};
    std::set<kafka::TopicPartition> partitions{};
    std::int32_t timeout_ms = 0;
    bool is_v2 = false;
    bool only_verifies = false;

    bool is_from(const State& state) const {
      return producer == state.producer_id && epoch == state.epoch;
    }
  };
  struct Entry {
    kafka::TopicPartition partition;
    std::optional<State> stored;  // the last record
    std::optional<State> state;   // in effect
    bool may_be_gone = true;      // a tombstone takes effect without a trace event
  };
  struct Broker {
    std::map<kafka::TopicPartition, std::string> folders;
    std::map<std::string, Entry> ids;
    std::map<const sim::Payload*, Request> open;
    bool is_known = true;
  };

  static bool is_own(const kafka::TopicPartition& partition) {
    return partition.topic == kafka::transactions_topic;
  }
  static bool is_idle(const State& state) {
    return state.phase != Phase::ongoing && !state.is_preparing();
  }
  static Phase completion_of(Phase phase) {
    return phase == Phase::prepare_commit ? Phase::complete_commit : Phase::complete_abort;
  }

  void follow(Broker& broker, const sim::TraceEvent& event, Findings& findings) {
    const auto step = [&](const std::string& id) {
      return Preconditions{event, findings, "transactional id", id};
    };
    if (const auto* appended = event.as<kafka::BatchAppended>()) {
      if (!appended->as_leader || !is_own(appended->partition)) return;
      const auto batch = kafka::wire::decode(appended->bytes);
      if (!batch) return;
      for (const auto& each : batch->records) {
        auto record = kafka::read_transaction_record(each.record);
        if (!record) continue;
        auto& entry = broker.ids[record->id];
        check_record(broker, entry, *record, each.record.timestamp, step(record->id));
        entry.partition = appended->partition;
        entry.stored = std::move(record->state);
        entry.may_be_gone = entry.may_be_gone || !entry.stored;
      }
    } else if (const auto* taken = event.as<kafka::RequestTaken>()) {
      if (auto request = request_in(taken->request.body, taken->version))
        broker.open[&taken->request.body] = std::move(*request);
    } else if (const auto* handled = event.as<kafka::RequestHandled>()) {
      if (const auto open = broker.open.extract(&handled->request.body))
        check_response(broker.ids[open.mapped().id], open.mapped(), handled->response,
                       step(open.mapped().id));
    } else if (const auto* changed = event.as<kafka::TransactionStateChanged>()) {
      auto& entry = broker.ids[changed->transactional_id];
      const auto& state = entry.state = entry.stored;
      entry.may_be_gone = false;
      step(changed->transactional_id)
          .require(
              state && state->producer_id == changed->producer_id &&
                  state->epoch == changed->producer_epoch && name_of(state->phase) == changed->to &&
                  std::ranges::equal(state->partitions, changed->partitions),
              "K-TXN-12", "a state takes effect that is not the last one in its log", changed->to);
    } else if (const auto* leads = event.as<kafka::BecameLeader>()) {
      if (is_own(leads->partition)) read_disk(broker, *leads, event.machine);
    } else if (event.as<kafka::LogDirectoryFailed>() != nullptr ||
               event.as<kafka::LogsClosed>() != nullptr) {
      broker.is_known = false;  // a load stops at the first read that fails
    }
  }

  static void read_disk(Broker& broker, const kafka::BecameLeader& fact, const sim::Node* machine) {
    for (auto& [id, entry] : broker.ids) {
      if (entry.partition == fact.partition) entry.stored.reset();
    }
    if (fact.epoch_start > kafka::Offset{0}) {
      const auto batches = stored_batches(machine, broker.folders[fact.partition]);
      broker.is_known = batches.has_value();
      if (!batches) return;
      for (const auto& batch : *batches) {
        for (const auto& each : batch.records) {
          auto record = kafka::read_transaction_record(each.record);
          if (!record) continue;
          auto& entry = broker.ids[record->id];
          if (entry.partition.empty()) entry.may_be_gone = false;
          entry.partition = fact.partition;
          entry.stored = std::move(record->state);
        }
      }
    }
    for (auto& [id, entry] : broker.ids) entry.may_be_gone = entry.may_be_gone || !entry.stored;
  }

  static std::optional<Request> request_in(const sim::Payload& body, std::int16_t version) {
    const auto from = [](const auto& asked, Phase wanted) {
      return Request{asked.transactional_id, asked.producer_id, asked.producer_epoch, wanted};
    };
    const auto adding = [&](const auto& asked, bool only_verifies) {
      auto request = from(asked, Phase::ongoing);
      request.only_verifies = only_verifies;
      for (const auto& topic : asked.topics) {
        for (const auto number : topic.partitions) request.partitions.insert({topic.name, number});
      }
      return request;
    };
    if (const auto* add = body.as<kafka::AddPartitionsToTxnRequest>())
      return add->transactions.empty()
                 ? adding(*add, false)
                 : adding(add->transactions.front(), add->transactions.front().verify_only);
    if (const auto* offsets = body.as<kafka::AddOffsetsToTxnRequest>())
      return from(*offsets, Phase::ongoing);
    if (const auto* end = body.as<kafka::EndTxnRequest>()) {
      auto request = from(*end, end->committed ? Phase::prepare_commit : Phase::prepare_abort);
      request.is_v2 = version >= kafka::end_txn_of_v2;
      return request;
    }
    const auto* init = body.as<kafka::InitProducerIdRequest>();
    if (init == nullptr || !init->transactional_id) return std::nullopt;
    return Request{
        *init->transactional_id,     init->producer_id, init->producer_epoch, Phase::empty, {},
        init->transaction_timeout_ms};
  }

  // ---- records ----

  void check_record(const Broker& broker, const Entry& entry,
                    const kafka::TransactionLogEntry& record, kafka::Timestamp now,
                    const Preconditions& step) {
    ++records_;
    const auto& state = entry.state;
    if (!record.state)
      return step.require(
          state && is_idle(*state) && (now - state->updated) * 1ms >= id_expiration_, "K-TXN-19",
          "it expires while in use");
    const State& next = *record.state;
    bool is_allowed =
        state && (is_completion(*state, next) ||
                  (is_fencing(*state, next) && now > state->started + state->timeout_ms));
    for (const auto& [key, request] : broker.open) {
      if (request.id != record.id || request.only_verifies) continue;
      const bool is_first = entry.may_be_gone && request.wanted == Phase::empty &&
                            next.phase == Phase::empty && next.epoch.value() >= 0 &&
                            next.timeout_ms == request.timeout_ms;
      is_allowed = is_allowed || is_first || (state && follows(*state, request, next));
    }
    if (is_allowed && next.updated == now && next.producer_id != kafka::no_producer_id &&
        next.timeout_ms > 0)
      return;
    const auto text = [](const State& each) {
      return format("{} with producer id {}, epoch {} and {} partitions", name_of(each.phase),
                    each.producer_id, each.epoch, each.partitions.size());
    };
    step.fail("K-INV-58", "a state is written that no valid request or timeout leads to",
              format("{} after {}", text(next), state ? text(*state) : "none"));
  }

  static bool is_completion(const State& state, const State& next) {
    const bool is_renamed = state.next_id != kafka::no_producer_id;
    return state.is_preparing() && next.phase == completion_of(state.phase) &&
           next.partitions.empty() && next.next_id == kafka::no_producer_id &&
           (is_renamed ? next.producer_id == state.next_id &&
                             next.previous_id == state.producer_id && next.epoch.value() == 0
                       : next.producer_id == state.producer_id && next.epoch == state.epoch);
  }

  static bool is_preparation(const State& state, const State& next, bool raises_epoch) {
    return next.producer_id == state.producer_id && next.partitions == state.partitions &&
           next.epoch.value() == state.epoch.value() + (raises_epoch ? 1 : 0) &&
           (next.next_id != kafka::no_producer_id) == (next.is_v2 && state.is_exhausted());
  }

  static bool is_fencing(const State& state, const State& next) {
    return state.phase == Phase::ongoing && next.phase == Phase::prepare_abort &&
           is_preparation(state, next, true);
  }

  static bool follows(const State& state, const Request& request, const State& next) {
    if (request.wanted == Phase::empty)
      return is_fencing(state, next) || is_initialization(state, request, next);
    if (!request.is_from(state) || state.is_preparing() || next.phase != request.wanted)
      return false;
    const bool is_open = state.phase == Phase::ongoing;
    if (next.is_preparing())
      return (is_open || (request.is_v2 && next.phase == Phase::prepare_abort)) &&
             next.is_v2 == request.is_v2 && is_preparation(state, next, request.is_v2);
    return request.is_from(next) && next.started == (is_open ? state.started : next.updated) &&
           !next.partitions.empty() && std::ranges::includes(next.partitions, state.partitions) &&
           std::ranges::includes(next.partitions, request.partitions);
  }

  static bool is_initialization(const State& state, const Request& request, const State& next) {
    if (!is_idle(state) || next.phase != Phase::empty || next.timeout_ms != request.timeout_ms)
      return false;
    const bool keeps_id = next.producer_id == state.producer_id;
    if (request.producer != kafka::no_producer_id && !request.is_from(state))
      return is_one_behind(state, request) && keeps_id && next.epoch == state.epoch;
    return state.is_exhausted() ? !keeps_id && next.epoch.value() == 0
                                : keeps_id && next.epoch.value() == state.epoch.value() + 1;
  }

  /// Whether the producer may only have missed the response that raised its epoch.
  static bool is_one_behind(const State& state, const Request& request) {
    return request.producer == state.producer_id
               ? request.epoch.value() + 1 == state.epoch.value()
               : request.epoch.value() >= INT16_MAX - 1 && state.epoch.value() == 0;
  }

  // ---- responses ----

  static void check_response(const Entry& entry, const Request& request,
                             const sim::Payload& response, const Preconditions& step) {
    const State none;
    const State& state = entry.state ? *entry.state : none;
    auto error = kafka::ErrorCode::none;
    bool holds = request.is_from(state) && state.phase == Phase::ongoing &&
                 std::ranges::includes(state.partitions, request.partitions);
    const char* clause = "K-TXN-15";
    if (const auto* init = response.as<kafka::InitProducerIdResponse>()) {
      error = init->error_code;
      clause = "K-TXN-14";
      holds = state.phase == Phase::empty && init->producer_id == state.producer_id &&
              init->producer_epoch == state.epoch;
    } else if (const auto* end = response.as<kafka::EndTxnResponse>()) {
      error = end->error_code;
      clause = "K-TXN-16";
      const bool has_next =
          state.next_id == kafka::no_producer_id
              ? end->producer_id == state.producer_id && end->producer_epoch == state.epoch
              : end->producer_id == state.next_id && end->producer_epoch.value() == 0;
      holds = (state.phase == request.wanted || state.phase == completion_of(request.wanted)) &&
              (request.is_v2 ? is_one_behind(state, request) && has_next : request.is_from(state));
    } else if (const auto* offsets = response.as<kafka::AddOffsetsToTxnResponse>()) {
      error = offsets->error_code;
    } else if (const auto* added = response.as<kafka::AddPartitionsToTxnResponse>()) {
      const auto& topics = added->results_by_transaction.empty()
                               ? added->results_by_topic
                               : added->results_by_transaction.front().topic_results;
      if (topics.empty()) return;
      error = topics.front().results_by_partition.front().partition_error_code;
    } else {
      return;
    }
    step.require(error != kafka::ErrorCode::none || holds, clause,
                 "a request succeeds that the replicated state does not reflect",
                 name_of(state.phase));
    const bool is_fenced = error == kafka::ErrorCode::producer_fenced ||
                           error == kafka::ErrorCode::invalid_producer_id_mapping;
    step.require(!is_fenced || entry.may_be_gone || (entry.state && !request.is_from(state)),
                 clause, "the current producer is refused", name_of(error));
  }

  Duration id_expiration_;
  std::map<sim::NodeId, Broker> brokers_;
  bool has_lying_disk_ = false;
  std::int64_t records_ = 0;
};

}  // namespace

CheckerFactory transactions_follow_requests(Duration id_expiration) {
  return factory_of<TransactionsFollowRequests>("transactions-follow-requests", id_expiration);
}

}  // namespace logquake::scenario
