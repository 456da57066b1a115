// One partition on one broker: its log, the rules about it, and the tasks that wait for it.
// Leadership changes, appends and truncations exclude one another; reads take one look. Source:
// K-REP 2.1 to 2.6, K-LOG-12, K-API-1e.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/broker/log/log.h"
#include "models/broker/metadata/metadata_image.h"
#include "models/broker/replication/partition_replica.h"
#include "models/broker/replication/replica_keys.h"
#include "models/protocol/fetch.h"
#include "models/protocol/ids.h"
#include "sim/base/small_vector.h"
#include "sim/node.h"
#include "sim/schedule/sync.h"

namespace logquake::kafka {

class Partition;

/// Rings once, when a partition changes: for whoever need not look at it before.
class PartitionAlarm {
 public:
  PartitionAlarm() = default;
  PartitionAlarm(const PartitionAlarm&) {}  // a copy is not set
  PartitionAlarm& operator=(const PartitionAlarm&) {
    cancel();
    return *this;
  }
  ~PartitionAlarm() { cancel(); }

  /// Calls `ring` when the partition's version() or its ISR changes next, in the middle of that
  /// change: it must not block, look at the partition or set an alarm there. Only while none is
  /// set.
  void set(Partition& partition, std::function<void()> ring);
  void cancel();
  bool is_set() const { return partition_ != nullptr; }

 private:
  friend class Partition;
  Partition* partition_ = nullptr;  // null: not set
  std::function<void()> ring_;
};

/// Waits for any of some partitions to change: the log's end, the high watermark, a role.
class PartitionWatch {
 public:
  explicit PartitionWatch(sim::Node& node);
  PartitionWatch(sim::Node& node, const std::vector<Partition*>& partitions);
  PartitionWatch(const PartitionWatch&) = delete;
  PartitionWatch& operator=(const PartitionWatch&) = delete;
  ~PartitionWatch();
  /// Waits for this one, too. Who began to wait first is woken first, whenever it was added.
  void add(Partition& partition);
  /// Blocks until one of them changes or `timeout` is over. Whatever is waited for is to be looked
  /// at anew.
  void wait(Duration timeout) { changed_.wait(timeout); }
  /// Ends the wait for another reason.
  void wake() { changed_.notify_all(); }

 private:
  friend class Partition;
  SmallVector<Partition*, 4> partitions_;
  Instant since_;
  sim::Signal changed_;
};

/// What all partitions of a broker share.
struct PartitionContext {
  sim::Node& node;
  const MetadataImage& metadata;
  BrokerId self;
  ReplicaRules rules;                        // but for min.insync.replicas, which the topic says
  bool truncates_to_high_watermark = false;  // defect repl.truncate-to-high-watermark
  bool reads_past_stale_bound = false;       // defect replica.read-past-stale-bound
  /// Takes an ISR change to where it is stored; must not block.
  std::function<void(Partition&, const IsrProposal&)> propose;
  /// Makes the recovery points durable once a log was cut: what a power loss brings back of it must
  /// be checked, and its epochs learnt again (K-REC-2).
  std::function<Outcome<>()> save_recovery_points{};
  std::shared_ptr<ReplicaKeys> keys = std::make_shared<ReplicaKeys>();
};

/// Who asks for records, and from where on.
struct FetchAsk {
  BrokerId replica = consumer_replica;
  LeaderEpoch current_epoch = no_leader_epoch;
  Offset offset;
  LeaderEpoch last_fetched_epoch = no_leader_epoch;
  Offset log_start = no_offset;  // the follower's own
  IsolationLevel isolation = IsolationLevel::read_uncommitted;
  bool is_follower() const { return replica >= BrokerId(0); }
};

/// What the asker may read: one consistent look (K-LOG-30, K-REP-12).
struct ReadBounds {
  LeaderEpoch epoch;  // in which the look was taken
  Offset log_start;
  Offset log_end;
  Offset high_watermark;
  Offset last_stable;
  Offset upper;                             // records below it may be read
  std::optional<EpochEndOffset> diverging;  // nothing may be read: the logs part here
};

/// What a fetch found.
struct Fetched {
  ReadBounds bounds;
  std::int64_t version = 0;  // the partition's, when the bounds were looked at
  LogRead read;
};

/// Where a follower stands, as it asks; its answer is good only while this still holds (K-REP-16).
struct FetchPosition {
  LeaderEpoch epoch;  // in which it follows
  Offset offset;
  LeaderEpoch last_epoch = no_leader_epoch;
  Offset log_start;
  bool operator==(const FetchPosition&) const = default;
};

/// What an append on the leader needs for its acknowledgement.
struct LeaderAppend {
  Appended appended;
  LeaderEpoch epoch;  // the leader's, when it appended
};

class Partition {
 public:
  /// `log` and everything in `context` outlive the partition.
  Partition(const PartitionContext& context, TopicPartition id, Uuid topic_id, Log& log);
  Partition(const Partition&) = delete;
  Partition& operator=(const Partition&) = delete;
  ~Partition();

  const TopicPartition& id() const { return id_; }
  ReplicaKey key() const { return key_; }
  const Uuid& topic_id() const { return topic_id_; }
  const Log& log() const { return log_; }
  const PartitionReplica& replica() const { return replica_; }
  ControllerEpoch controller_epoch() const { return controller_epoch_; }
  /// It is no longer hosted here; whoever still holds it finds neither leader nor follower.
  bool is_gone() const { return gone_; }
  /// Its log directory has failed.
  bool is_offline() const { return log_.is_offline(); }
  /// Grows with every change of what bounds() answers and a read finds; a log directory that goes
  /// offline is no change of its partitions.
  std::int64_t version() const { return log_.version() + role_changes_; }

  // ---- roles ----
  /// K-REP-3. Blocks (the epoch is durable first). Whether it was applied. Errors:
  /// KAFKA_STORAGE_ERROR.
  Outcome<bool> lead(const PartitionState& state, ControllerEpoch controller_epoch);
  /// K-REP-4. May block. Whether it was applied. Errors: KAFKA_STORAGE_ERROR.
  Outcome<bool> follow(const PartitionState& state, ControllerEpoch controller_epoch);
  /// KRaft changes the ISR and the replicas within a leader epoch. May block.
  void update(const PartitionState& state);
  /// Neither leads nor follows any more (StopReplica). May block.
  void stop(bool for_good);

  // ---- as leader ----
  /// Checks leadership and, for acks=-1, the ISR, and appends one batch (K-LOG-12 to 18). May
  /// block.
  Result<LeaderAppend, AppendError> append(const RecordData& records, std::int16_t acks,
                                           AppendOrigin origin,
                                           const AppendConditions& conditions = {});
  void begin_verification(const wire::BatchHeader& header) { log_.begin_verification(header); }
  /// Whether an append can be answered yet (K-REP-26).
  std::optional<ErrorCode> acknowledge(const LeaderAppend& append) const {
    return replica_.acknowledge(append.appended.last_offset + 1, append.epoch,
                                log_.high_watermark());
  }
  /// The log begins at `offset` from now on, or, for -1, at the high watermark; where that is. May
  /// block. Errors: NOT_LEADER_OR_FOLLOWER, POLICY_VIOLATION, OFFSET_OUT_OF_RANGE (K-LOG-34).
  Outcome<Offset> delete_records(Offset offset);
  /// Blocks until no live replica begins below `offset`; where the last of them begins. Errors:
  /// NOT_LEADER_OR_FOLLOWER, REQUEST_TIMED_OUT.
  Outcome<Offset> await_low_watermark(Offset offset, Instant deadline);
  /// Drops lagging members from the ISR (K-ISR-1).
  void check_lag();
  void on_isr_stored(const IsrProposal& proposal, std::int32_t partition_epoch);
  void on_isr_refused(const IsrProposal& proposal) { replica_.on_isr_refused(proposal); }
  /// Which replica in sync a consumer in `rack` is to read from at `offset`: this one, unless only
  /// others are there (K-REP-50).
  BrokerId closest_replica(const std::string& rack, Offset offset) const;

  // ---- reading ----
  /// Validates a fetch and takes a look (K-REP-11, K-REP-12, K-REP-30, K-API-1f). Does not block.
  Outcome<ReadBounds> bounds(const FetchAsk& ask) const;
  /// The same, and reads: nothing where `max_bytes` are none and no whole batch is wanted. Between
  /// the look and the read is a yield site. What goes on there goes on in Kafka too: appends, a
  /// rising high watermark, retention and, on a follower, a cut; so the read ends at the bound of
  /// its own instant, while the watermarks are those of the look. What Kafka's leaderIsrUpdateLock
  /// keeps out, a change of role, is as if it had come first: the look is taken again. May block.
  /// Errors: those of bounds() and Log::read(). Source: Kafka 3.7, Partition.fetchRecords(),
  /// readRecords(); UnifiedLog.read().
  Outcome<Fetched> fetch(const FetchAsk& ask, std::int64_t max_bytes, bool whole_first_batch) const;
  /// The fetch of a follower was accepted (K-REP-13): moves ISR and high watermark.
  void note_progress(const FetchAsk& ask, const ReadBounds& bounds);
  /// A follower that had everything went on asking for the same until `last`, while nothing changed
  /// here: as if each of these fetches had been noted.
  void note_idle_fetches(BrokerId follower, Instant last) {
    replica_.on_idle_fetches(follower, last);
  }

  // ---- as follower ----
  /// Where to fetch from; nothing unless following a leader in `epoch`.
  std::optional<FetchPosition> position(LeaderEpoch epoch) const;
  /// Applies fetched batches and watermarks, if `asked` still holds (K-REP-15). May block. The log
  /// end before and after being the same is no error. Errors: those of Log::append_as_follower().
  Outcome<> apply(const FetchPosition& asked, const FetchPartitionResult& fetched);
  /// Cuts the log where it parts from the leader's, if `asked` still holds (K-REP-31). Blocks.
  Outcome<> cut(const FetchPosition& asked, const EpochEndOffset& diverging);
  /// Whether a cut for this answer to OffsetForLeaderEpoch is the last: otherwise this log has
  /// never had the epoch, and an older one is to be asked for (K-REP-32).
  bool knows_epoch(LeaderEpoch epoch) const;
  /// Where no epoch tells what to keep (K-REP-32). Blocks.
  Outcome<> cut_to_high_watermark(const FetchPosition& asked);
  /// The leader's log ends at `leader_end`, begins at `leader_start` and does not hold what was
  /// asked for (K-REP-35). Blocks.
  Outcome<> adapt_to(const FetchPosition& asked, Offset leader_start, Offset leader_end);
  /// Whether it has held, at any time since this process started, all that its leader told it to be
  /// committed. A broker that has only led since then cannot know.
  bool has_caught_up() const { return has_caught_up_; }

 private:
  friend class PartitionAlarm;
  friend class PartitionWatch;
  ReplicaView view() const;
  Offset upper_bound(const FetchAsk& ask) const;
  void perform(const ReplicaEffects& effects);
  void after_isr_change(const std::vector<BrokerId>& before, const ReplicaEffects& effects);
  void notify();
  void ring_alarms();
  void change_role() {
    ++role_changes_;
    ring_alarms();
  }
  Outcome<> truncate(Offset to, std::string_view why);
  Outcome<> begin_anew(Offset start, std::string why);
  Outcome<> begin_with(const RecordData& records);
  void set_follower_high_watermark(Offset offset);

  const PartitionContext& context_;
  TopicPartition id_;
  ReplicaKey key_;
  Uuid topic_id_;
  Log& log_;
  PartitionReplica replica_;
  ControllerEpoch controller_epoch_;
  bool gone_ = false;
  bool has_caught_up_ = false;
  std::int64_t role_changes_ = 0;
  sim::Mutex changing_;
  std::vector<PartitionWatch*> watches_;  // in the order in which they began to wait
  std::vector<PartitionAlarm*> alarms_;
  sim::Signal followers_begin_later_;
};

}  // namespace logquake::kafka
