// K-INV-50: compares what a transaction coordinator acts on with the logs at that moment.
#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/broker/facts.h"
#include "models/broker/transaction_facts.h"
#include "models/broker/transactions/transaction_state.h"
#include "models/protocol/internal_topics.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

class TransactionStatesAreStored : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::BatchAppended, kafka::HighWatermarkAdvanced,
                       kafka::TransactionStateChanged, sim::NodeStarted, kafka::TopicDeleted,
                       kafka::DeletionOrdered>();
    if (const auto* appended = event.as<kafka::BatchAppended>()) {
      if (appended->as_leader) note_batch(*appended);
    } else if (const auto* advanced = event.as<kafka::HighWatermarkAdvanced>()) {
      if (!uncommitted_.empty()) note_commit(*advanced);
    } else if (const auto* changed = event.as<kafka::TransactionStateChanged>()) {
      check_record(*changed, findings);
      check_markers(*changed, findings);
    } else if (event.as<sim::NodeStarted>() != nullptr) {
      const auto broker = broker_of_node(event.node_name);
      std::erase_if(terms_, [&](const auto& each) { return each.first.second == broker; });
      // After a power loss it may keep its epoch, and load the CompleteCommit of an earlier transaction.
      std::erase_if(prepared_, [&](const auto& each) { return each.second.coordinator == broker; });
    } else if (const auto deleting = TopicIncarnation::deleting_at(event)) {
      deleted_.insert(deleting->name());
    } else if (const auto ended = TopicIncarnation::ended_at(event)) {
      deleted_.insert(ended->name());
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    if (checked_ > 0)
      findings.promise(
          "K-INV-50",
          Phrase("{} transaction states, each replicated before it took effect", checked_));
  }

 private:
  /// A batch that a leader has appended: a transaction state, or else a marker.
  struct Write {
    kafka::Offset offset;
    kafka::ProducerId producer;
    std::string id{};
    std::string phase{};
  };
  using Replica = std::pair<kafka::TopicPartition, kafka::BrokerId>;

  void note_batch(const kafka::BatchAppended& fact) {
    const Replica replica{fact.partition, fact.broker};
    if (fact.partition.topic != kafka::transactions_topic) {
      // Only markers and transactional offsets have a producer and no sequence number.
      if (fact.producer_id == kafka::no_producer_id || fact.base_sequence >= 0) return;
      const auto header = kafka::wire::read_header(fact.bytes);
      if (header && header->is_control)
        uncommitted_[replica].push_back({fact.last_offset, fact.producer_id});
      return;
    }
    const auto batch = kafka::wire::decode(fact.bytes);
    if (!batch) return;
    for (const auto& each : batch->records) {
      const auto entry = kafka::read_transaction_record(each.record);
      if (entry && entry->state) {
        uncommitted_[replica].push_back({fact.last_offset, entry->state->producer_id, entry->id,
                                         std::string(name_of(entry->state->phase))});
      }
    }
  }

  void note_commit(const kafka::HighWatermarkAdvanced& fact) {
    const auto writes = uncommitted_.find({fact.partition, fact.leader});
    if (writes == uncommitted_.end()) return;
    std::erase_if(writes->second, [&](const Write& write) {
      if (write.offset >= fact.offset) return false;
      if (write.id.empty()) {
        marked_[write.producer].insert(fact.partition);
      } else {
        replicated_[{write.id, fact.leader}].insert(write.phase);
      }
      return true;
    });
    if (writes->second.empty()) uncommitted_.erase(writes);
  }

  // The first state of a term may be a loaded one, and a load reads beyond the high watermark.
  void check_record(const kafka::TransactionStateChanged& fact, Findings& findings) {
    const std::pair place{fact.transactional_id, fact.coordinator};
    const auto replicated = std::exchange(replicated_[place], {});
    const auto [term, is_first] = terms_.try_emplace(place, fact.coordinator_epoch);
    if (is_first || std::exchange(term->second, fact.coordinator_epoch) != fact.coordinator_epoch)
      return;
    ++checked_;
    if (replicated.contains(fact.to)) return;
    findings.violation(
        "K-INV-50",
        Phrase("the coordinator on broker {} takes transaction {} to {} before that "
               "record is replicated in {}",
               fact.coordinator, fact.transactional_id, fact.to, kafka::transactions_topic));
  }

  void check_markers(const kafka::TransactionStateChanged& fact, Findings& findings) {
    auto& prepared = prepared_[fact.transactional_id];
    if (fact.to.starts_with("Prepare")) prepared = fact;
    if (!fact.to.starts_with("Complete") || prepared.coordinator != fact.coordinator ||
        prepared.coordinator_epoch != fact.coordinator_epoch)
      return;
    for (const auto& partition : std::exchange(prepared.partitions, {})) {
      if (deleted_.contains(partition.topic) || marked_[prepared.producer_id].contains(partition))
        continue;
      return findings.violation(
          "K-INV-50", Phrase("transaction {} is {}, but its marker in {} is not replicated",
                             fact.transactional_id, fact.to, partition));
    }
    marked_.erase(prepared.producer_id);
  }

  std::map<Replica, std::vector<Write>> uncommitted_;
  // By transactional id and coordinator.
  std::map<std::pair<std::string, kafka::BrokerId>, std::set<std::string>> replicated_;
  std::map<std::pair<std::string, kafka::BrokerId>, kafka::LeaderEpoch> terms_;
  std::map<std::string, kafka::TransactionStateChanged> prepared_;
  std::map<kafka::ProducerId, std::set<kafka::TopicPartition>>
      marked_;  // since its last completion
  std::set<std::string> deleted_;
  std::int64_t checked_ = 0;
};

}  // namespace

CheckerFactory transaction_states_are_stored() {
  return {"transaction-states-are-stored",
          [] { return std::make_unique<TransactionStatesAreStored>(); }};
}

}  // namespace logquake::scenario
