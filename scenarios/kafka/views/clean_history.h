// Which records may legally be gone from a partition (kafka.md 8.0, the rule for F3): those that a
// power loss, a damaged disk or an unclean election took, and none beside them.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "harness/scenario/excuse.h"
#include "models/broker/facts.h"
#include "models/protocol/ids.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/kafka/views/replica_logs.h"
#include "scenarios/kafka/views/transaction_log.h"
#include "sim/base/cached_map.h"
#include "sim/base/phrase.h"
#include "sim/trace/fact.h"
#include "sim/trace/kind_filter.h"

namespace logquake::scenario {

class CleanHistory {
 public:
  /// Why records may be gone, and the clause.
  struct Excuse {
    Phrase why;
    std::string clause;
    const scenario::Excuse* entry = nullptr;  // of the catalogue

    static Excuse by(const scenario::Excuse& entry, Phrase why) {
      return {std::move(why), std::string(entry.clause), &entry};
    }
    Grant grant() const { return {entry, why}; }
  };

  /// A leader that never heard of another one between two of its own epochs keeps what its
  /// followers last told it, although they have cut their logs for the other since (K-REP-3).
  struct Miscount {
    kafka::BrokerId follower;
    kafka::Offset end;  // how far it is taken to reach
    std::shared_ptr<const Excuse> excuse;
  };

  /// Where a leader that came back in its own epoch with less began to write anew (K-REP-37).
  struct Tear {
    kafka::Offset from;
    std::shared_ptr<const Excuse> excuse;  // null: the latest leader has not
  };

  void on_fact(const sim::TraceEvent& event);

  /// Why the record that stood at `offset`, in a batch of `epoch`, may be gone; null where nothing
  /// excuses it.
  const Excuse* excuse(const kafka::TopicPartition& partition, kafka::Offset offset,
                       kafka::LeaderEpoch epoch) const;
  /// The latest reason for which anything of the partition may be gone; null while its history is
  /// clean. Only for a log in which every record counts, such as Connect's config topic.
  const Excuse* excuse(const kafka::TopicPartition& partition) const;
  /// Why the partition may have lost a record at `offset` or above, so that a position or an offset
  /// up to there may belong to a log that is gone; null where it has not.
  const Excuse* excuse_from(const kafka::TopicPartition& partition, kafka::Offset offset) const;
  /// Why the partition may have lost records after that fact; null where it has not.
  const Excuse* excuse_since(const kafka::TopicPartition& partition, sim::EventId fact) const;
  /// Why some replica's log may go on at `to` and have nothing from `from` on; null where nothing
  /// excuses it.
  const Excuse* excuse_of_hole(const kafka::TopicPartition& partition, kafka::Offset from,
                               kafka::Offset to) const;
  Tear tear(const kafka::TopicPartition& partition) const;
  /// Whether the batch that was appended last is the first of its producer in that log.
  bool was_producer_new() const { return was_producer_new_; }
  /// Those of the broker that began to lead last.
  const std::vector<Miscount>& miscounts() const { return miscounts_; }
  /// What every replica holds.
  const ReplicaLogs& logs() const { return logs_; }
  const TransactionLog& transactions() const { return *transactions_; }
  /// Why the transaction may not be atomic (K-INV-89): one of its partitions or the transaction
  /// log has lost records, or under protocol v1 a late request was applied to it.
  Grant grant_for(const TransactionLog::Transaction& transaction) const;
  Grant loss_under(const TransactionLog::Transaction& transaction) const;

 private:
  void read_fact(const sim::TraceEvent& event);
  struct Range {
    kafka::Offset from;
    kafka::Offset to;
  };
  struct Replica {
    LoggedBatches taken;            // by a power loss, and not replaced since
    LoggedBatches retired;          // below the log's start before they were synced
    std::vector<Range> gaps;        // among them, where compaction or retention had left nothing
    kafka::Offset durable{};        // all below it was synced: no power loss takes it
    bool lost_power = false;        // since the log was loaded last
    bool lost_disk = false;         // likewise
    bool is_taken_by_disk = false;  // `taken` has batches that no fsync would have saved
    std::set<kafka::ProducerId> producers;
    // Of what was not synced a power loss may have taken a whole segment, and left the next: one
    // without a byte passes for complete (K-REC-4).
    kafka::Offset hollow_from{};
    kafka::Offset hollow_to{};
    std::shared_ptr<const Excuse> hollow;
    std::optional<kafka::LeaderEpoch> leads_in;  // as it believes
    kafka::LeaderEpoch cut_in{-1};               // the epoch in which it cut its log last
    Range cut{};                                 // what went in that epoch
    std::shared_ptr<const Excuse> miscounted;    // why `taken` is, where no power loss took it
  };
  struct Loss {
    kafka::Offset last;
    std::shared_ptr<const Excuse> excuse;
  };
  /// Offsets that are given out anew, although whatever stood there had gone before the loss.
  struct LostGap {
    Range range;
    kafka::LeaderEpoch last_epoch;  // of what may have stood there
    std::shared_ptr<const Excuse> excuse;
  };
  struct Partition {
    std::map<kafka::BrokerId, Replica> replicas;
    kafka::LeaderEpoch led_in{-1};           // the latest
    std::optional<kafka::BrokerId> unclean;  // elected although not in sync; has yet to take over
    std::shared_ptr<const Excuse> deposed;   // by the latest unclean election
    kafka::LeaderEpoch deposed_below{-1};
    std::map<std::pair<kafka::LeaderEpoch, kafka::Offset>, Loss> losses;
    std::vector<LostGap> lost_gaps;
    std::shared_ptr<const Excuse> latest;
    sim::EventId lost_at{};  // the fact of the latest loss
    // Its leader came back in its own epoch without what it had given away. The others cannot tell:
    // what it writes now where they have records already is counted as theirs and may never reach
    // them (K-REP-37).
    std::shared_ptr<const Excuse> torn;
    kafka::Offset torn_at{};

    void lose(const LoggedBatches& batches, const std::shared_ptr<const Excuse>& why);
    void lose(kafka::LeaderEpoch epoch, kafka::Offset base, Loss loss);
  };
  void append(const kafka::BatchAppended& fact);
  /// Whether another replica has records already where the batch begins.
  bool others_reach_beyond(const kafka::BatchAppended& fact) const;
  void load(const kafka::LogLoaded& fact);
  void retire(const kafka::LogStartMoved& fact);
  void lead(const kafka::BecameLeader& fact);
  void count_on_cut_logs(Partition& partition, const kafka::BecameLeader& fact,
                         kafka::LeaderEpoch led_in);
  static Excuse why_taken(const Partition& partition, kafka::BrokerId leader);
  void lead_uncleanly(Partition& partition, const kafka::BecameLeader& fact) const;
  void lose(const std::string& node, bool Replica::*what);

  CachedMap<kafka::TopicPartition, Partition> partitions_;
  DiskDamage damage_;
  ReplicaLogs logs_;
  sim::SharedView<TransactionLog> transactions_;
  std::vector<Miscount> miscounts_;
  bool was_producer_new_ = false;
  sim::EventId now_{};
  sim::KindFilter kinds_;
};

}  // namespace logquake::scenario
