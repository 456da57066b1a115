// The view of real brokers: what passes their ports, their Metadata responses, and their logs as a
// client reads them at the end.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "models/protocol/ids.h"
#include "scenarios/kafka/ledger/readers.h"
#include "scenarios/real_kafka/views/broker_faults.h"
#include "scenarios/real_kafka/views/cluster_state.h"
#include "scenarios/real_kafka/views/final_state.h"

namespace logquake::scenario::real {

/// Borrows all that it is given.
class ObservedBrokers : public ledger::BrokerView {
 public:
  using Fate = ledger::Fate;
  using Outcome = ledger::Outcome;
  using PartitionRecords = ledger::PartitionRecords;
  using StoredRecord = ledger::StoredRecord;
  using UnstoredSend = ledger::UnstoredSend;

  ObservedBrokers(const ClusterState& cluster, const FinalState& end)
      : cluster_(cluster), end_(end) {}
  /// The history that it completes. Call this before the first event.
  void attach(ledger::Readers& readers) { readers_ = &readers; }
  /// After the ledger has taken the event.
  void on_fact(const sim::TraceEvent& event);
  /// Adds to the history what only the last read shows: retention, compaction, and transactions whose producers got no answer.
  void apply_read_back();

  const FinalState& end() const { return end_; }
  const std::map<std::string, Instant>& last_appends() const { return last_appends_; }  // by topic

  /// Of the record that was last seen at that offset; may be null.
  const Transaction* transaction_at(const kafka::TopicPartition& partition,
                                    std::int64_t offset) const;

  bool sees_inside() const override { return false; }
  bool can_see(const sim::TraceEvent& event) const override;
  bool has_transactions() const override { return !by_epoch_.empty(); }
  std::shared_ptr<const Transaction> transaction_of(std::int64_t session) const override {
    return by_session_.at(session);
  }
  Grant why_torn(const Transaction& transaction) const override;
  void locate(const PartitionRecords& records, std::span<Fate> fates,
              sim::Simulation* simulation) const override;
  std::optional<std::int64_t> log_end(const PartitionRecords& records) const override;
  std::optional<TransactionLog::Visibility> visibility(const PartitionRecords& records,
                                                       const StoredRecord& record) const override;
  Outcome why_lost(const PartitionRecords& records, const StoredRecord& record) const override;
  Outcome why_unreadable(const PartitionRecords& records,
                         const StoredRecord& record) const override;
  Outcome why_unstored(const PartitionRecords& records, const UnstoredSend& send,
                       Instant now) const override;
  Loss loss_in(const kafka::TopicPartition& partition,
               std::optional<std::int64_t> from) const override;
  Loss loss_since(const kafka::TopicPartition& partition, ledger::AppendTime since) const override;
  Loss loss_of_offsets(const std::string& group, ledger::AppendTime since) const override;
  bool may_start_beyond(const kafka::TopicPartition& partition, std::int64_t offset) const override;

 private:
  // How late a change of the leader or the ISR is seen: a round of Metadata requests, and a margin.
  static constexpr Duration metadata_delay = 1s;

  void note_append(const kafka::BatchAppended& fact, const sim::TraceEvent& event);
  void note_transaction(const sim::TraceEvent& event);
  void mark_removed(PartitionRecords& records) const;
  /// Of a partition that was read back.
  std::int64_t log_start(const kafka::TopicPartition& partition) const;
  const FinalLog::Entry* entry_at(const PartitionRecords& records, std::int64_t offset) const;
  bool is_in_log(const PartitionRecords& records, const StoredRecord& record) const;
  /// Of a record that is not in the log.
  Fate fate_of_missing(const PartitionRecords& records, const StoredRecord& record) const;
  Instant acknowledged_at(const StoredRecord& record) const;
  // In observed_losses.cc.
  std::size_t least_in_sync(const ClusterState::Partition& partition) const;
  Loss loss_by_fault(const ClusterState::Partition& partition, Instant written,
                     Instant unsynced_until) const;

  const ClusterState& cluster_;
  const FinalState& end_;
  ledger::Readers* readers_ = nullptr;
  BrokerFaults faults_;
  std::map<std::string, Instant> last_appends_;
  /// By partition: the log start offset that a consumer was last told, and when.
  std::map<kafka::TopicPartition, std::pair<Instant, std::int64_t>> listed_starts_;
  std::map<sim::EventId, Instant> answers_;  // by the append of their batch
  std::map<std::int64_t, std::shared_ptr<Transaction>> by_session_;
  /// All transactions of a real client's epoch count as one, with session 0.
  std::map<std::pair<kafka::ProducerId, kafka::ProducerEpoch>, std::shared_ptr<Transaction>>
      by_epoch_;
  std::map<sim::EventId, Instant> beginnings_;  // of transactions
};

}  // namespace logquake::scenario::real
