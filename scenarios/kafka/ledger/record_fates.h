// Where a partition's records are now, by the segment files on the brokers' disks.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "scenarios/common/outcome.h"
#include "scenarios/kafka/ledger/topics.h"

namespace logquake::sim {
class Simulation;
}

namespace logquake::scenario::ledger {

enum class Fate : std::uint8_t {
  lost,
  in_log,      // of the leader
  leaderless,  // some replica has it, and the next leader is not known yet
  compacted,
  expired,
  deleted,  // with its topic
};

class RecordFates {
 public:
  /// Of the records below `end`. Without a `simulation` no disk is read: trace events tell what the
  /// replicas have.
  RecordFates(const PartitionRecords& records, RecordNumber end, const CleanHistory& history,
              sim::Simulation* simulation);

  const PartitionRecords& records() const { return *records_; }
  RecordNumber end() const { return end_; }
  Fate operator[](RecordNumber number) const { return fates_[index_of(number)]; }
  /// Unacknowledged copies of an acknowledged record, which its producer sent more than once.
  const std::vector<RecordNumber>& retries_of(RecordNumber number) const;

  /// Of an acknowledged record and its retries together, in the flow from producers to the topic.
  Outcome outcome(RecordNumber number) const;
  Outcome outcome(const UnstoredSend& send, Instant now) const;
  /// The setting or fault that let a record vanish from the log.
  Outcome why_lost(RecordNumber number) const;
  Outcome why_stored_twice(RecordNumber number) const;
  Outcome why_compacted(RecordNumber number) const;
  /// The offset after the leader's last record or marker; nothing without a leader.
  std::optional<std::int64_t> log_end() const;
  /// Nothing unless the record is in a transaction that is aborted or still open.
  std::optional<Outcome> why_invisible(RecordNumber number) const;

 private:
  std::size_t index_of(RecordNumber number) const {
    return static_cast<std::size_t>(number - records_->begin());
  }
  void find_in_log(sim::Simulation* simulation, kafka::BrokerId broker, Fate fate);
  /// False where the files cannot be read to their ends.
  bool find_in_files(sim::Simulation& simulation, kafka::BrokerId broker, Fate fate);
  void found(RecordNumber number, Fate fate);
  void explain_missing();
  void find_retries();

  const PartitionRecords* records_;
  RecordNumber end_;
  const CleanHistory* history_;
  std::vector<Fate> fates_;
  std::map<RecordNumber, std::vector<RecordNumber>> retries_;
  std::vector<RecordNumber> none_;
  std::set<std::int64_t> forgotten_keys_;  // compaction has removed their tombstones too
};

/// How long a record that was sent with acks=0 may take to reach its broker. Chosen.
inline constexpr Duration time_in_flight = 1s;

/// Adds the records to the flow from producers to their topic.
void count_produced(report::Flow& flow, const RecordFates& fates);

}  // namespace logquake::scenario::ledger
