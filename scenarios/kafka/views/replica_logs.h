// What every replica's log holds, as far as the facts tell: the ground that the checkers of
// replication stand on.
#pragma once

#include <boost/container/flat_map.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "models/broker/facts.h"
#include "models/broker/storage_facts.h"
#include "models/protocol/ids.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/cached_map.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

/// One batch in some log.
struct LoggedBatch {
  kafka::Offset last_offset{};
  kafka::LeaderEpoch epoch{};
  std::uint32_t digest = 0;
  sim::EventId fact;  // that told of it
};

/// By base offset. Flat, because nearly all are added at the end, once for each replica and checker.
using LoggedBatches = boost::container::flat_map<kafka::Offset, LoggedBatch>;

/// The batches of one replica.
struct ReplicaLog {
  /// As `batches.lower_bound(offset)`, but quick for the newest batches.
  LoggedBatches::const_iterator first_from(kafka::Offset offset) const {
    auto at = batches.end();
    for (int steps = 0; steps < 3; ++steps, --at) {
      if (at == batches.begin() || (at - 1)->first < offset) return at;
    }
    return batches.lower_bound(offset);
  }

  LoggedBatches batches;
  /// What was cut off since the last append. A cut is told before it is made: a broker that dies
  /// over it comes back with these.
  LoggedBatches cut_off;
  kafka::Offset end{};
  kafka::Offset start{};
  /// The first batch that goes where the log is cut at `offset`: one that reaches beyond it goes as
  /// a whole (K-REP-36).
  LoggedBatches::const_iterator first_cut_at(kafka::Offset offset) const;
};

struct PartitionLogs {
  std::map<kafka::BrokerId, ReplicaLog> replicas;
  /// Base offsets of batches that compaction has removed or written anew on some replica: others
  /// may have copied them so, and may still have them whole (K-INV-2, K-INV-21). Each with the
  /// latest epoch of such a batch: what a later leader writes there is another one.
  std::map<kafka::Offset, kafka::LeaderEpoch> compacted;
  kafka::LeaderEpoch led_in{-1};  // the latest in which a leader has written
  /// Whether some replica's log goes on beyond `to` and has nothing between: who copies it has the
  /// same gap.
  bool has_gap(kafka::Offset from, kafka::Offset to) const;
  /// Where some replica's log begins, if that is beyond `end`: who has no more than that has
  /// nothing of it, and begins anew there.
  std::optional<kafka::Offset> start_beyond(kafka::Offset end) const;
  /// Below it no replica has anything left, and nobody need remember anything.
  kafka::Offset lowest_start() const;
};

class ReplicaLogs {
 public:
  /// What one fact changed in the model, for those who build on it.
  void on_fact(const sim::TraceEvent& event);

  const std::map<kafka::TopicPartition, PartitionLogs>& partitions() const {
    return partitions_.entries();
  }
  PartitionLogs& partition(const kafka::TopicPartition& name) { return partitions_[name]; }
  /// The broker's log of the partition, or null where no fact has told of one.
  const ReplicaLog* find(const kafka::TopicPartition& partition, kafka::BrokerId broker) const;
  /// Whether compaction may have removed or changed the batch (PartitionLogs::compacted).
  bool is_compacted(const kafka::TopicPartition& partition, kafka::Offset base,
                    kafka::LeaderEpoch epoch) const;

 private:
  void append(const kafka::BatchAppended& fact, sim::EventId id);
  void truncate(ReplicaLog& log, kafka::Offset to);
  void load(const kafka::LogLoaded& fact);
  void clean(const kafka::LogCleaned& fact);

  CachedMap<kafka::TopicPartition, PartitionLogs> partitions_;
};

}  // namespace logquake::scenario
