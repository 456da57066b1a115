// What one share group did with each record of a topic.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/broker/share_facts.h"
#include "scenarios/kafka/ledger/read_count.h"
#include "scenarios/kafka/ledger/seen_deliveries.h"

namespace logquake::scenario::ledger {

class ShareReader : public ReaderView {
 public:
  struct Options {
    std::string group;
    std::string topic;
    /// A workload reports what it processes. Of other clients only the acknowledgements are known.
    bool is_workload = false;
    bool reads_committed = false;
    // Modelled brokers report these two themselves.
    bool starts_at_earliest = false;
    std::int32_t delivery_limit = 5;
  };
  ShareReader(Options options, const Topics& topics)
      : options_(std::move(options)), topics_(&topics) {}

  const Options& options() const { return options_; }

  void load(const PartitionRecords& records, const kafka::SharePartitionLoaded& fact,
            sim::EventId id);
  void move_start(const PartitionRecords& records, const kafka::ShareStartMoved& fact);
  void store(const PartitionRecords& records, const kafka::ShareStateChanged& fact,
             sim::EventId id);
  void acquire(const PartitionRecords& records, const kafka::ShareRecordsAcquired& fact,
               sim::EventId id);
  void fetch_nothing(const PartitionRecords& records, const kafka::ShareFetchEmpty& fact);
  void begin_settlement(const PartitionRecords& records, const kafka::ShareSettlementBegan& fact);
  void settle(const PartitionRecords& records, const kafka::ShareRecordsSettled& fact,
              sim::EventId id);
  /// The workload's handler has succeeded, or it has failed and the workload goes on.
  void process(const PartitionRecords& records, std::int64_t offset, kafka::LeaderEpoch epoch);
  void ignore_failure(const PartitionRecords& records, std::int64_t offset,
                      kafka::LeaderEpoch epoch);

  /// Returns the offset below which the group is done with the partition.
  std::int64_t start_offset(const PartitionRecords& records) const;
  /// Returns how many more deliveries the record at that offset may have before it is archived.
  int deliveries_left(const PartitionRecords& records, std::int64_t offset) const {
    return options_.delivery_limit - mark_of(records, records.latest_at(offset)).count;
  }
  Instant last_expiry() const { return last_expiry_; }
  /// Why the share coordinator may have lost the partition's state since it last used it.
  BrokerView::Loss lasting_loss_of_state(const PartitionRecords& records) const {
    return loss_of_state(records, progress_of(records).last_stored);
  }
  /// Returns nothing for a record that was delivered at most once.
  std::optional<Outcome> why_redelivered(const PartitionRecords& records,
                                         RecordNumber number) const;
  std::vector<std::string> scopes() const;  // of its flow
  /// `fates` are those of all partitions.
  report::Flow flow(const std::vector<RecordFates>& fates) const;

  bool sees_processing() const override { return options_.is_workload; }
  bool is_read_committed() const override { return options_.reads_committed; }
  Seen seen_of(const PartitionRecords& records, RecordNumber number) const override;
  Outcome why_unprocessed(const RecordFates& fates, RecordNumber number,
                          bool has_settled) const override;

 private:
  /// A leader's reading of the state. For a real broker the number is its leader epoch.
  using Load = std::pair<kafka::BrokerId, std::int64_t>;
  struct Mark {
    int times = 0;           // that it was processed
    std::int32_t count = 0;  // of its last delivery
    /// A delivery was the last that its leader allowed. A real leader reports no limit, so any is.
    bool has_reached_limit = false;
    Load load{};          // of that delivery, or of its final settlement
    sim::EventId fact{};  // likewise
    Instant at{};
    std::string ended_by{};  // a value of kafka::settled_by; empty while it is held
    bool is_final = false;
    std::string proposed{};  // the last final settlement that may have been stored
    bool was_ignored = false;
    std::optional<Outcome> repeat{};
    SeenDeliveries seen{};  // only from outside
  };
  struct Jump {
    std::int64_t to = 0;
    Outcome why;
  };
  struct Progress {
    std::map<RecordNumber, Mark> marks;
    std::map<Load, sim::EventId> loads;
    Load leader{};
    std::int64_t start = 0;
    std::vector<Jump> jumps;  // of the start offset, past records that were never delivered
    std::optional<kafka::TopicPartition> home;  // in __share_group_state
    sim::EventId last_reset{};
    AppendTime last_stored{};
    std::optional<std::int64_t> first_settled;
    sim::EventId last_withheld{};  // the append of the last batch that an empty fetch passed over
  };

  bool sees_inside() const { return topics_->brokers().sees_inside(); }
  const Progress& progress_of(const PartitionRecords& records) const;
  const Mark& mark_of(const PartitionRecords& records, RecordNumber number) const;
  std::vector<Mark*> delivered_at(const PartitionRecords& records, std::int64_t first,
                                  std::int64_t last);
  /// Returns how the record was settled for good, or an empty text.
  std::string_view final_settlement(const PartitionRecords& records, RecordNumber number) const;
  BrokerView::Loss loss_of_state(const PartitionRecords& records, AppendTime since) const;
  bool was_skipped_unseen(const PartitionRecords& records, RecordNumber number) const;
  Outcome why_delivered_again(const PartitionRecords& records, const Mark& mark,
                              const Load& load) const;
  Outcome why_passed_over(const RecordFates& fates, RecordNumber number) const;

  Options options_;
  const Topics* topics_;
  Instant last_expiry_ = Instant::min();        // of a lock
  std::map<std::size_t, Progress> partitions_;  // by id
};

}  // namespace logquake::scenario::ledger
