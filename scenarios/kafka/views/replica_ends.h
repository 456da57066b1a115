// How much of its log each replica answers for, and what may legally be missing from it: the ground
// on which promises are judged when they are made. What the logs hold, ReplicaLogs knows.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "models/broker/facts.h"
#include "models/protocol/ids.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/kafka/views/doomed_topics.h"
#include "scenarios/kafka/views/replica_logs.h"
#include "sim/base/cached_map.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

class ReplicaEnds {
 public:
  struct Replica {
    /// Less than its log has where a leader began anew without the rest, until the replica hears of
    /// that leader and cuts it off.
    kafka::Offset end{};
    bool has_yet_to_cut = false;  // that, also after a restart
    kafka::Offset flushed{};      // below it all was synced
    /// It reached up to here before it lost unsynced data with its power, or its disk was damaged,
    /// and has not got there again (kafka.md 8.0, F3 and F4); zero: nothing is missing.
    kafka::Offset excused_end{};
    /// It reached up to here when it was moved away, of which its leader may hear later than
    /// itself.
    kafka::Offset deleted_end{};
    /// A cut has left no record at its end, so a restart may find it shorter: compaction had left a
    /// gap there, or it dies between deleting all segments and making the next (K-REP-35).
    bool ends_in_nothing = false;
    bool lost_disk = false;        // since the log was read last
    kafka::LeaderEpoch epoch{-1};  // of its latest role in this life
    // As leader in that epoch:
    kafka::Offset high_watermark{};
    std::vector<kafka::BrokerId> isr;

    bool has(kafka::Offset offset) const {
      return offset < end || offset < excused_end || offset < deleted_end;
    }
    void reach(kafka::Offset offset);
  };
  struct Partition {
    std::map<kafka::BrokerId, Replica> replicas;
    kafka::Offset highest_watermark{};  // ever exposed by a leader
    kafka::Offset compacted{};          // below it logs may have gaps
    /// A leader that is not in sync is about to take over, or one leads again in its own epoch and
    /// has lost what it was given: until somebody leads in another epoch nothing can be judged.
    bool is_void = false;
    /// The epoch in which the latest of such leaders took over: what earlier ones promise, or have
    /// promised, is void (K-INV-1, clean history).
    kafka::LeaderEpoch valid_since{-1};
    kafka::LeaderEpoch led_in{-1};  // the latest
    /// From where on the leaders of these epochs had lost what they once held, legally. Whoever led
    /// before, and does not know yet that it leads no more, may still hear that they held it.
    std::map<kafka::LeaderEpoch, kafka::Offset> losses;

    bool counts(kafka::LeaderEpoch epoch) const { return !is_void && epoch >= valid_since; }
    void cut(const kafka::LogTruncated& fact, const PartitionLogs& logs);
    /// What earlier leaders promised is void; the others lose what the new one has not got, if they
    /// can tell.
    void begin_anew(const kafka::BecameLeader& fact, bool cuts_others, const ReplicaLogs& logs);
    /// Who takes over with more than that has never followed the one who began anew: what it and
    /// others have not cut off counts again.
    void restore_uncut(const kafka::BecameLeader& fact, const ReplicaLogs& logs);
    /// How much of what a leader of the epoch had below `end` those of later ones have not lost.
    kafka::Offset kept_since(kafka::LeaderEpoch epoch, kafka::Offset end) const;
  };
  /// What reading a log from the disk brought back, against what had to come back.
  struct Loss {
    kafka::Offset expected{};
    bool lost_power = false;
  };

  /// Takes in what the fact tells. Not of BecameLeader: its promises are judged first, see lead().
  /// `logs` have taken it in.
  void on_fact(const sim::TraceEvent& event, const ReplicaLogs& logs);
  /// The same for a log that was read from the disk; what it lacks though nothing excuses it.
  std::optional<Loss> load(const kafka::LogLoaded& fact);
  /// The same for a new leader.
  void lead(const kafka::BecameLeader& fact, const ReplicaLogs& logs);

  Partition& partition(const kafka::TopicPartition& name);

 private:
  void note_trouble(const sim::TraceEvent& event);

  CachedMap<kafka::TopicPartition, Partition> partitions_;
  std::set<kafka::BrokerId> lost_power_;   // since they loaded all their logs last
  std::set<kafka::BrokerId> half_loaded_;  // a directory has failed in this life
  DiskDamage damage_;
  DoomedTopics doomed_;
};

}  // namespace logquake::scenario
