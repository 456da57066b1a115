// Where a partition's records are now, and their count from producers to the topic.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "scenarios/common/outcome.h"
#include "scenarios/kafka/ledger/broker_view.h"
#include "scenarios/kafka/ledger/topics.h"

namespace logquake::scenario::ledger {

class RecordFates {
 public:
  /// Of the records below `end`. Without a `simulation` no disk is read: trace events tell what the
  /// replicas have.
  RecordFates(const PartitionRecords& records, RecordNumber end, const BrokerView& brokers,
              sim::Simulation* simulation);

  /// For a run that goes on. Until a partition has a new leader, a follower may still receive what
  /// the old one has sent, so none of that counts as lost.
  void await_leader();

  const PartitionRecords& records() const { return *records_; }
  const BrokerView& brokers() const { return *brokers_; }
  RecordNumber end() const { return end_; }
  Fate operator[](RecordNumber number) const { return fates_[index_of(number)]; }
  /// Unacknowledged copies of an acknowledged record, which its producer sent more than once.
  const std::vector<RecordNumber>& retries_of(RecordNumber number) const;

  /// Of an acknowledged record and its retries together, in the flow from producers to the topic.
  Outcome outcome(RecordNumber number) const;
  Outcome outcome(const UnstoredSend& send, Instant now) const;
  /// The setting or fault that let a record vanish from the log.
  Outcome why_lost(RecordNumber number) const {
    return brokers_->why_lost(*records_, (*records_)[number]);
  }
  Outcome why_stored_twice(RecordNumber number) const;
  /// Of a record that is stored after a later one of its producer.
  AllowedBy why_stored_late(RecordNumber number) const;
  Outcome why_compacted(RecordNumber number) const;
  /// The offset after the leader's last record or marker; nothing without a leader.
  std::optional<std::int64_t> log_end() const { return brokers_->log_end(*records_); }
  /// Nothing unless the record is in a transaction that is aborted or still open.
  std::optional<Outcome> why_invisible(RecordNumber number) const;

 private:
  std::size_t index_of(RecordNumber number) const {
    return static_cast<std::size_t>(number - records_->begin());
  }
  void explain_missing();
  void find_retries();

  const PartitionRecords* records_;
  RecordNumber end_;
  const BrokerView* brokers_;
  std::vector<Fate> fates_;
  std::map<RecordNumber, std::vector<RecordNumber>> retries_;
  std::vector<RecordNumber> none_;
  std::set<std::int64_t> forgotten_keys_;  // compaction has removed their tombstones too
};

/// Adds the records to the flow from producers to their topic.
void count_produced(report::Flow& flow, const RecordFates& fates);

}  // namespace logquake::scenario::ledger
