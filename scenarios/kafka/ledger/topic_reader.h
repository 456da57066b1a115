// What one consumer group, listener, Streams application or sink did with each record of a topic.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "models/broker/consumer_group_facts.h"
#include "scenarios/common/cause.h"
#include "scenarios/kafka/ledger/abandoned_offset.h"
#include "scenarios/kafka/ledger/partition_owners.h"
#include "scenarios/kafka/ledger/read_count.h"
#include "scenarios/kafka/ledger/record_fates.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

class TopicReader : public ReaderView {
 public:
  struct Options {
    report::PipelineStage kind{};  // of its flow
    Phrase to;                     // "group billing"
    std::string group;
    std::string topic;
    /// The setting by which it may commit what it has not processed; empty where there is none.
    AllowedBy commits_early{};
    bool is_awaited = true;  // the run goes on until it has read everything
  };
  explicit TopicReader(Options options, const Topics& topics);

  const Options& options() const { return options_; }
  /// The reader has no flow of its own: another flow reports it, or it reads the topic no more.
  bool is_hidden = false;
  /// To process a record twice changes nothing, as with an upsert.
  bool is_idempotent = false;
  /// The same for one offset only: a producer's retry is still a second record.
  bool deduplicates_offsets = false;
  /// process() counts only when a transaction commits an offset above the record.
  bool is_transactional = false;
  /// The step that needs every record, and not only the last of each key; empty if there is none.
  std::string aggregate;
  /// It is known to have isolation.level=read_committed.
  bool reads_committed = false;

  /// poll() returned the record.
  void fetch(const PartitionRecords& records, const kafka::client::RecordDelivered& fact);
  void set_position(const PartitionRecords& records, const kafka::client::PositionSet& fact,
                    sim::EventId id);
  void commit(const PartitionRecords& records, std::int64_t offset);
  /// The machine of the latest trace event puts that offset into `transaction`.
  void add_to_transaction(const PartitionRecords& records, std::int64_t offset,
                          sim::EventId transaction);
  void commit_transaction(const PartitionRecords& records,
                          const TransactionLog::Transaction& transaction);
  void abort_transaction(const PartitionRecords& records, sim::EventId transaction) {
    progress_of(records).committing.erase(transaction);
  }
  /// The coordinator's answer to a commit has reached the member.
  void acknowledge_commit(const PartitionRecords& records, std::int64_t offset);
  void fail_commit(const PartitionRecords& records, std::int64_t offset) {
    progress_of(records).unanswered.insert(offset);
  }
  /// The machine of the latest trace event has been assigned the partition.
  void assign(const PartitionRecords& records, const kafka::client::PartitionsAssigned& fact);
  void revoke(const PartitionRecords& records, const kafka::client::PartitionsRevoked& fact) {
    progress_of(records).owners.revoke({topics_->node(), fact.client}, fact.member);
  }
  /// The coordinator no longer has that member; with an empty name, it may have none of them.
  void evict(const std::string& member);
  /// The coordinator has the member in a state of the group that it has yet to store.
  void note_member(const std::string& member, sim::EventId fact) { listed_[member] = fact; }
  /// The members of a KIP-848 group; those that it had before are evicted.
  void set_members(std::set<std::string> members);
  /// The assignment epoch of a KIP-848 group, as its coordinator has it.
  void note_epoch(const kafka::ConsumerGroupUpdated& fact);
  /// The coordinator has accepted a commit from an earlier generation.
  void note_stale_commit() { has_stale_commit_ = true; }
  /// That machine has exceeded max.poll.interval.ms.
  void exceed_poll_interval();
  /// The present node's process was frozen, and runs again.
  void note_pause();
  /// The coordinator has deleted the committed offset.
  void drop_offset(const PartitionRecords& records) { progress_of(records).acknowledged = 0; }
  void expire_offset(const PartitionRecords& records, bool is_rebalancing);
  /// An administrator has set the group's offsets.
  void note_reset();
  /// `fail-requests` has answered that client's fetch with OFFSET_OUT_OF_RANGE.
  void note_out_of_range(const std::string& client);

  /// The application has done its work for the record that it fetched at `offset`.
  void process(const PartitionRecords& records, std::int64_t offset);
  /// After process(): earlier attempts of that one delivery have had the same effect.
  void note_repeat(const PartitionRecords& records, std::int64_t offset, const Outcome& why);
  /// It goes on without the record. With `undoes`, that replaces the last process() of it.
  void drop(const PartitionRecords& records, std::int64_t offset, const Outcome& why,
            bool undoes = false);
  /// Processing the record had no effect so far. It counts as `why` unless note_effect() is ever called.
  void note_no_effect(const PartitionRecords& records, RecordNumber number, const Outcome& why);
  void note_effect(const PartitionRecords& records, RecordNumber number);
  /// The record that it fetched last at `offset`, or no_record.
  RecordNumber fetched_at(const PartitionRecords& records, std::int64_t offset) const {
    return records.find(offset, [&](RecordNumber each) { return seen(records, each).is_fetched; });
  }
  /// It reads the partition again on purpose, so the next pass is no duplicate.
  void replay(const PartitionRecords& records);

  bool sees_processing() const override { return true; }
  bool is_read_committed() const override { return reads_committed; }
  Seen seen_of(const PartitionRecords& records, RecordNumber number) const override;
  /// Work that was begun for the record, and not finished, may then have had its effect twice.
  bool has_fetched_again(const PartitionRecords& records, RecordNumber number) const {
    return seen(records, number).is_fetched_again;
  }
  /// Numbers the records in the order in which it first processed them; zero if it has not.
  std::uint32_t turn_of(const PartitionRecords& records, RecordNumber number) const {
    return seen(records, number).turn;
  }
  /// Whether a rewind or a change of members lies between its fetches of the two records.
  bool has_jumped_between(const PartitionRecords& records, RecordNumber one,
                          RecordNumber other) const {
    return seen(records, one).jump != seen(records, other).jump ||
           seen(records, other).has_two_jumps || seen(records, one).has_two_jumps;
  }
  /// Counts records that are about to be forgotten.
  void retire(const RecordFates& fates);
  /// `fates` are those of all partitions, by id. `obstacle` is why it does not get on, if known.
  report::Flow flow(const std::vector<RecordFates>& fates, bool has_settled, Instant now,
                    const Phrase& obstacle) const;
  /// When it first processed or dropped the record; Instant::max() if it has not.
  Instant finished_at(const PartitionRecords& records, RecordNumber number) const {
    return seen(records, number).finished;
  }
  /// From each send() to that time.
  report::Timing timing(const std::vector<report::Flow>& flows, Instant now) const;

 private:
  struct Mark {
    std::uint32_t cause = 0;      // of the drop or the repeat: an index into causes_, plus one
    std::uint32_t no_effect = 0;  // likewise
    std::uint32_t turn = 0;
    std::uint32_t jump = 0;  // the latest after which it was fetched: an index into jumps, plus one
    bool has_two_jumps = false;
    std::uint8_t times = 0;
    bool is_fetched = false;
    bool is_fetched_again = false;
    bool may_repeat = false;
    bool has_effect = false;
    Instant finished = Instant::max();
  };
  struct Jump {
    std::int64_t from = 0;
    std::int64_t to = 0;
    std::string why;  // as in client::PositionSet
    sim::EventId fact;
    std::int64_t committed = 0;  // as acknowledged before the member got the partition
    Phrase objection;            // why no correct group does this; empty if one may
    bool follows_expiry = false;
    sim::NodeId node{};
    std::string client{};
    RecordNumber last_fetched = no_record;
    std::optional<AbandonedOffset> abandoned{};  // by a reset that nothing else explains
    std::optional<std::int64_t> moved_from{};    // the commit that an administrator replaced

    bool is_reset() const { return why == "latest" || why == "earliest" || why == "by_duration"; }
  };
  struct Progress {
    std::deque<Mark> marks;
    RecordNumber first = 0;     // of marks
    std::int64_t position = 0;  // it will not come back for anything below this offset
    std::vector<Jump> jumps;
    PartitionOwners owners;
    std::optional<std::int64_t> moved_from;   // until the group has fetched from the new offset
    std::multiset<std::string> out_of_range;  // clients, with one reset for each injected error
    bool has_committed = false;
    bool commits_in_transactions = false;
    Instant first_commit{};
    Instant last_read{};  // a fetched record or a new position
    bool has_expired_early = false;
    bool has_expired = false;                       // its committed offset, since the last jump
    std::int64_t stored = 0;                        // the last commit at the coordinator
    std::int64_t acknowledged = 0;                  // the last commit that a member was told of
    std::map<sim::NodeId, std::int64_t> inherited;  // that commit, when each machine was assigned
    std::map<sim::NodeId, std::int64_t> fetched;    // the offset after each machine's last record
    std::set<sim::NodeId> positioned;   // machines with a position since their last assignment
    std::set<std::int64_t> unanswered;  // commits that may still take effect
    std::int64_t timed_out_below = 0;   // a member exceeded its poll interval over these
    std::map<sim::NodeId, std::set<std::int64_t>> uncommitted;     // processed offsets, by machine
    std::map<sim::EventId, std::vector<std::int64_t>> committing;  // by transaction
    Grant inexact;  // why a transaction so far may not have been atomic
  };

  Phrase objection_to(const PartitionRecords& records, const Progress& progress,
                      const Jump& jump) const;
  bool may_have_lost_group_state(sim::EventId since) const;
  Phrase final_objection_to(const PartitionRecords& records, const Jump& jump) const;
  std::optional<AbandonedOffset> abandoned_offset(const PartitionRecords& records,
                                                  const Progress& progress) const;
  bool may_be_compacted_unseen(const PartitionRecords& records, RecordNumber number) const;
  bool was_passed_before_expiry(const PartitionRecords& records, RecordNumber number) const;
  void count_processed(const PartitionRecords& records, std::int64_t offset);
  Progress& progress_of(const PartitionRecords& records);
  Mark* mark_at(const PartitionRecords& records, std::int64_t offset);
  Mark& mark_of(const PartitionRecords& records, RecordNumber number);
  Mark seen(const PartitionRecords& records, RecordNumber number) const;
  void measure(report::TimingMeter& meter, const PartitionRecords& records, RecordNumber end) const;
  std::uint32_t cause_of(const Outcome& outcome);
  Outcome why_repeated(const PartitionRecords& records, std::int64_t offset,
                       const Mark& mark) const;
  Outcome why_resumed_early(const PartitionRecords& records, std::int64_t offset,
                            const Jump& jump) const;
  Outcome why_unprocessed(const RecordFates& fates, RecordNumber number,
                          bool has_settled) const override;
  Outcome why_compacted(const RecordFates& fates, RecordNumber number) const;
  Outcome why_passed_over(const RecordFates& fates, RecordNumber number) const;

  static constexpr std::string_view needless_reset =
      "the consumer reset its position although it was valid";

  Options options_;
  const Topics* topics_;
  report::TimingMeter retired_times_{report::TimingMeter::Of::flow};
  std::map<std::size_t, Progress> partitions_;  // by id
  std::vector<Outcome> causes_;
  report::Flow retired_;
  std::int64_t before_ = 0;  // acknowledged records that were retired before this reader was known
  bool was_reset_ = false;
  bool has_stale_commit_ = false;
  bool has_forgotten_epoch_ = false;
  bool has_had_classic_member_ = false;
  std::int32_t assigned_epoch_ = 0;  // the highest that a member of the KIP-848 group was given
  sim::EventId epoch_listed_{};      // when the coordinator last had that member before
  std::map<std::string, sim::EventId> listed_;  // by member; see note_member()
  kafka::LeaderEpoch coordinator_epoch_{-1};
  std::set<std::string> members_;
  std::set<std::string> evicted_;  // an assignment may reach a member after its eviction
  std::uint32_t turns_ = 0;
};

}  // namespace logquake::scenario::ledger
