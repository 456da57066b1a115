#include "scenarios/kafka/checkers/transactions_are_atomic.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "models/broker/request_faults.h"
#include "models/client/facts.h"
#include "models/protocol/internal_topics.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/kafka/checkers/processed_once.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/views/clean_history.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/kind_filter.h"

namespace logquake::scenario {

namespace {

/// Brokers that still lead a partition of the transaction log after another has taken it over.
class DeposedCoordinators {
 public:
  void on_fact(const sim::TraceEvent& event) {
    event.subscribe_to<kafka::BecameLeader, kafka::BecameFollower, sim::NodeCrashed,
                       sim::NodeLostPower, sim::NodeExited>();
    if (const auto* leads = event.as<kafka::BecameLeader>()) {
      if (leads->partition.topic == kafka::transactions_topic)
        leaders_[leads->partition][std::string(event.node_name)] = leads->epoch;
    } else if (const auto* follows = event.as<kafka::BecameFollower>()) {
      step_down(std::string(event.node_name), follows->partition, event.id);
    } else if (const auto* crashed = event.as<sim::NodeCrashed>()) {
      step_down(crashed->node, {}, event.id);
    } else if (const auto* powerless = event.as<sim::NodeLostPower>()) {
      step_down(powerless->node, {}, event.id);
    } else if (const auto* exited = event.as<sim::NodeExited>()) {
      step_down(exited->node, {}, event.id);
    }
  }

  bool has_served_since(const std::string& node, sim::EventId since) const {
    return (served_until_.contains(node) && served_until_.at(node) > since) ||
           std::ranges::any_of(leaders_,
                               [&](const auto& each) { return is_deposed(node, each.second); });
  }

 private:
  using Leaders = std::map<std::string, kafka::LeaderEpoch>;  // by their own belief

  static bool is_deposed(const std::string& node, const Leaders& leaders) {
    return leaders.contains(node) && std::ranges::any_of(leaders, [&](const auto& other) {
             return other.second > leaders.at(node);
           });
  }

  /// An empty partition means all.
  void step_down(const std::string& node, const kafka::TopicPartition& partition, sim::EventId id) {
    for (auto& [name, leaders] : leaders_) {
      if (!partition.empty() && name != partition) continue;
      if (is_deposed(node, leaders)) served_until_[node] = id;
      leaders.erase(node);
    }
  }

  std::map<kafka::TopicPartition, Leaders> leaders_;
  std::map<std::string, sim::EventId> served_until_;
};

class TransactionsAreAtomic : public Checker {
 public:
  explicit TransactionsAreAtomic(bool verifies_partitions)
      : verifies_partitions_(verifies_partitions) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    history_.on_fact(event);
    kinds_.pass(event, [&] { note_clients(event); });
    if (log().is_used()) judge_fact(event, findings);
  }

  void note_clients(const sim::TraceEvent& event) {
    event.subscribe_to<kafka::client::ReadsCommitted, kafka::client::TransactionsInitializing,
                       kafka::client::TransactionRequestLost>();
    deposed_.on_fact(event);
    if (const auto* reads = event.as<kafka::client::ReadsCommitted>()) {
      committed_readers_.emplace(event.node, reads->client);
    } else if (const auto* starts = event.as<kafka::client::TransactionsInitializing>()) {
      start(*starts, event.id);
    } else if (const auto* lost = event.as<kafka::client::TransactionRequestLost>()) {
      if (lost->request == "InitProducerId")
        claims_[producers_[lost->session].id].has_stray_init = true;
    }
  }

  [[gnu::noinline]] void judge_fact(const sim::TraceEvent& event, Findings& findings) {
    inputs_.on_fact(event, log());
    for (const auto& transaction : log().just_decided()) judge_outcome(*transaction, findings);
    if (const auto* delivered = event.as<kafka::client::RecordDelivered>()) {
      if (committed_readers_.contains({event.node, delivered->client}))
        judge_read(*delivered, findings);
    } else if (const auto* failed = event.as<kafka::client::RecordFailed>()) {
      if (const auto own = log().current(failed->session); own && !own->asked_to_commit)
        failed_sends_[own->began] = event.id;
      if (failed->error == kafka::ErrorCode::invalid_txn_state)
        producers_[failed->session].has_fatal_send = true;
    } else if (const auto* state = event.as<kafka::TransactionStateChanged>()) {
      auto& claims = claims_[state->transactional_id];
      if (std::exchange(claims.coordinator, event.node).value_or(event.node) != event.node)
        claims.moved = event.id;
      claims.coordinators.emplace(event.node_name);
    } else if (const auto* began = event.as<kafka::client::TransactionBegan>()) {
      auto& producer = producers_[began->session];
      producer.previous_began = std::exchange(producer.began, event.id);
      producer.has_fatal_send = false;
      if (began->is_v2) written_under_v2_.try_emplace({began->producer_id, began->producer_epoch});
    } else if (const auto* appended = event.as<kafka::BatchAppended>()) {
      judge_first_batch(*appended, findings);
    } else if (const auto* forced = event.as<kafka::TransactionAbortForced>()) {
      if (forced->has_timed_out) claims_[forced->transactional_id].timed_out = event.id;
    } else if (const auto* error = event.as<kafka::client::TransactionFailed>()) {
      judge_error(*error, findings);
    } else if (const auto* injected = event.as<kafka::RequestFailed>()) {
      injected_.insert(injected->error);
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    inputs_.judge(*history_, findings);
    if (log().is_used())
      findings.promise(
          "K-INV-50",
          Phrase(
              "{} transactions checked for atomicity, and {} read_committed records for visibility",
              judged_.size(), reads_));
  }

 private:
  using Transaction = TransactionLog::Transaction;
  struct Producer {
    std::string id;
    sim::EventId started;
    sim::EventId began{};
    sim::EventId previous_began{};
    bool has_fatal_send = false;
  };
  /// Of one transactional id.
  struct Claims {
    std::int64_t latest = 0;  // session
    sim::EventId timed_out;
    std::optional<sim::NodeId> coordinator;
    std::set<std::string> coordinators;  // past and present
    sim::EventId moved;                  // to another coordinator
    bool has_stray_init = false;         // an InitProducerId may arrive at any later time
  };

  const TransactionLog& log() const { return history_->transactions(); }

  void start(const kafka::client::TransactionsInitializing& fact, sim::EventId id) {
    producers_.try_emplace(fact.session, Producer{fact.transactional_id, id});
    auto& claims = claims_[fact.transactional_id];
    // A predecessor that never began a transaction may still be initialising.
    if (claims.latest != 0 && claims.latest != fact.session && !log().current(claims.latest))
      claims.has_stray_init = true;
    claims.latest = fact.session;
  }

  void judge_outcome(const Transaction& transaction, Findings& findings) {
    judged_.insert(transaction.began);
    const auto accuse = [&](const char* clause, report::Harm harm, const Phrase& what,
                            const Grant& grant) {
      std::vector<std::string> scopes;
      scopes.reserve(transaction.partitions.size());
      for (const auto& partition : transaction.partitions)
        scopes.push_back(report::topic_scope(partition.topic));
      findings.breach({clause,
                       harm,
                       Phrase("a transaction of {} {}", transaction.client, what),
                       scopes,
                       1,
                       {transaction.began}},
                      grant);
    };
    if (transaction.has_committed_batch && !transaction.asked_to_commit) {
      auto grant = history_->grant_for(transaction);
      if (!grant && !verifies_partitions_ && !transaction.is_v2)
        grant = {&excuses::hanging_transaction,
                 Phrase("a later transaction's marker has closed it")};
      accuse(
          "K-INV-53", report::Harm::duplicates,
          Phrase("has records committed, although its producer did not commit it (aborted read)"),
          grant);
    } else if (transaction.has_aborted_batch && transaction.was_told_committed) {
      accuse("K-INV-93", report::Harm::loss,
             Phrase("was committed, but records of it are aborted (lost write)"),
             history_->grant_for(transaction));
    } else if (transaction.has_aborted_batch && transaction.has_committed_batch) {
      accuse("K-INV-50", report::Harm::loss,
             Phrase("is partly committed and partly aborted (torn transaction)"),
             history_->grant_for(transaction));
    } else if (transaction.was_told_committed && failed_sends_.contains(transaction.began)) {
      accuse("K-INV-93", report::Harm::loss,
             Phrase("was committed, although one of its sends had failed"), {});
    }
  }

  // Under v2 every transaction has its own epoch, so its sequences start at 0.
  void judge_first_batch(const kafka::BatchAppended& fact, Findings& findings) {
    const auto written = written_under_v2_.find({fact.producer_id, fact.producer_epoch});
    if (written == written_under_v2_.end() || fact.base_sequence < 0) return;
    if (written->second.insert(fact.partition).second && fact.base_sequence != 0)
      findings.violation("K-INV-41", Phrase("{}: the first batch of a transaction has sequence {}, "
                                            "so it has overtaken an earlier one",
                                            fact.partition, fact.base_sequence));
  }

  // What K-API-1h has a consumer filter.
  void judge_read(const kafka::client::RecordDelivered& fact, Findings& findings) {
    ++reads_;
    const auto partition = fact.partition;
    const auto open = log().first_open(partition);
    const bool is_aborted =
        log().visibility(partition, fact.offset) == TransactionLog::Visibility::aborted;
    if (!is_aborted && (!open || fact.offset < *open)) return;
    const auto* lost =
        history_->excuse_from(partition, is_aborted ? fact.offset : open.value_or(fact.offset));
    findings.breach({"K-INV-51",
                     report::Harm::duplicates,
                     Phrase("{}: {} reads with read_committed, but receives a record {}", partition,
                            fact.client,
                            is_aborted ? Phrase("of an aborted transaction")
                                       : Phrase("at or above the last stable offset")),
                     {report::topic_scope(fact.partition.topic)}},
                    lost == nullptr ? Grant{} : lost->grant());
  }

  void judge_error(const kafka::client::TransactionFailed& fact, Findings& findings) {
    using kafka::ErrorCode;
    const bool is_fenced = fact.error == ErrorCode::producer_fenced;
    if (!is_fenced && fact.error != ErrorCode::invalid_producer_epoch &&
        fact.error != ErrorCode::invalid_txn_state)
      return;
    const auto& producer = producers_[fact.session];
    const auto& claims = claims_[producer.id];
    const auto own = log().current(fact.session);
    if (!own || claims.latest != fact.session || claims.has_stray_init ||
        injected_.contains(fact.error))
      return;
    // After a timeout a v2 producer can abort and go on (K-TXN-55).
    if (claims.timed_out > producer.started && !(own->is_v2 && is_fenced) &&
        !producer.has_fatal_send)
      return;
    auto grant = history_->grant_for(*own);
    // Ending the previous transaction was its last contact with a coordinator.
    const auto is_stale = [&](const std::string& node) {
      return deposed_.has_served_since(node, producer.began);
    };
    if (!grant &&
        (claims.moved > producer.previous_began ||
         (claims.coordinators.size() > 1 && std::ranges::any_of(claims.coordinators, is_stale))))
      grant = {
          &excuses::stale_transaction_coordinator,
          Phrase("its transaction coordinator has moved, and the old one may have answered from "
                 "another state"),
          {claims.moved}};
    findings.breach({"K-INV-92", report::Harm::outage,
                     Phrase("{} is the only producer with transactional id {}, but gets {}",
                            fact.client, producer.id, name_of(fact.error))},
                    grant);
  }

  bool verifies_partitions_;
  sim::SharedView<CleanHistory> history_;
  ProcessedOnce inputs_;
  DeposedCoordinators deposed_;
  sim::KindFilter kinds_;
  std::set<std::pair<sim::NodeId, std::string>> committed_readers_;
  std::map<std::int64_t, Producer> producers_;  // by session
  std::map<std::string, Claims> claims_;
  std::map<sim::EventId, sim::EventId> failed_sends_;  // by transaction
  std::set<sim::EventId> judged_;
  std::map<std::pair<kafka::ProducerId, kafka::ProducerEpoch>, std::set<kafka::TopicPartition>>
      written_under_v2_;  // partitions
  std::set<kafka::ErrorCode> injected_;
  std::int64_t reads_ = 0;
};

}  // namespace

CheckerFactory transactions_are_atomic(bool verifies_partitions) {
  return factory_of<TransactionsAreAtomic>("transactions-are-atomic", verifies_partitions);
}

}  // namespace logquake::scenario
