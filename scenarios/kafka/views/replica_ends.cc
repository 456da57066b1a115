#include "scenarios/kafka/views/replica_ends.h"

#include <algorithm>
#include <utility>

#include "models/broker/storage_facts.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/hot.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

ReplicaEnds::Partition& ReplicaEnds::partition(const kafka::TopicPartition& name) {
  return partitions_[name];
}

LOGQUAKE_HOT void ReplicaEnds::on_fact(const sim::TraceEvent& event, const ReplicaLogs& logs) {
  event.subscribe_to<kafka::BatchAppended, kafka::HighWatermarkAdvanced, kafka::LogFlushed,
                     kafka::LogTruncated, kafka::LogStartMoved, kafka::LogCleaned, kafka::IsrShrank,
                     kafka::IsrExpanded, kafka::LeaderElected, kafka::ReplicaDeleted,
                     kafka::TopicDeleted, sim::NodeLostPower, kafka::BrokerStarted,
                     kafka::LogDirectoryFailed, sim::NodeStarted, sim::NodeLostDisk>();
  if (const auto* appended = event.as<kafka::BatchAppended>()) {
    auto& replica = partition(appended->partition).replicas[appended->broker];
    replica.reach(appended->last_offset + 1);
    replica.ends_in_nothing = false;
  } else if (const auto* advanced = event.as<kafka::HighWatermarkAdvanced>()) {
    auto& told = partition(advanced->partition);
    if (told.counts(advanced->epoch)) {
      told.highest_watermark =
          std::max(told.highest_watermark, told.kept_since(advanced->epoch, advanced->offset));
    }
    told.replicas[advanced->leader].high_watermark = advanced->offset;
  } else if (const auto* flushed = event.as<kafka::LogFlushed>()) {
    auto& replica = partition(flushed->partition).replicas[flushed->broker];
    replica.flushed = std::max(replica.flushed, flushed->recovery_point);
  } else if (const auto* truncated = event.as<kafka::LogTruncated>()) {
    partition(truncated->partition).cut(*truncated, logs.partitions().at(truncated->partition));
  } else if (const auto* moved = event.as<kafka::LogStartMoved>()) {
    // Who ended below where its leader's log begins, begins anew there.
    auto& replica = partition(moved->partition).replicas[moved->broker];
    if (replica.end < moved->log_start) replica.reach(moved->log_start);
  } else if (const auto* cleaned = event.as<kafka::LogCleaned>()) {
    auto& compacted = partition(cleaned->partition).compacted;
    compacted = std::max(compacted, cleaned->end);
  } else if (const auto* shrank = event.as<kafka::IsrShrank>()) {
    partition(shrank->partition).replicas[shrank->leader].isr = shrank->isr;
  } else if (const auto* expanded = event.as<kafka::IsrExpanded>()) {
    partition(expanded->partition).replicas[expanded->leader].isr = expanded->isr;
  } else if (const auto* elected = event.as<kafka::LeaderElected>()) {
    if (!elected->unclean) return;
    auto& known = partition(elected->partition);
    known.is_void = true;
    known.valid_since = elected->epoch;
  } else if (const auto* gone = event.as<kafka::ReplicaDeleted>()) {
    auto& replica = partition(gone->partition).replicas[gone->broker];
    replica = {.deleted_end = std::max({replica.end, replica.excused_end, replica.deleted_end})};
  } else if (const auto ended = TopicIncarnation::ended_at(event)) {
    ended->erase_from(partitions_);
    doomed_.on_fact(event);
  } else {
    note_trouble(event);
  }
}

void ReplicaEnds::note_trouble(const sim::TraceEvent& event) {
  damage_.on_fact(event);
  doomed_.on_fact(event);
  if (const auto* dark = event.as<sim::NodeLostPower>()) {
    if (const auto broker = broker_of_node(dark->node)) lost_power_.insert(*broker);
  } else if (const auto* started = event.as<kafka::BrokerStarted>()) {
    if (!half_loaded_.contains(started->broker)) lost_power_.erase(started->broker);
  } else if (const auto* failed = event.as<kafka::LogDirectoryFailed>()) {
    half_loaded_.insert(failed->broker);
  } else if (const auto* begun = event.as<sim::NodeStarted>()) {
    if (const auto broker = broker_of_node(begun->node)) half_loaded_.erase(*broker);
  } else if (const auto* wiped = event.as<sim::NodeLostDisk>()) {
    const auto broker = broker_of_node(wiped->node);
    for (auto& [name, known] : partitions_) {
      const auto replica = broker ? known.replicas.find(*broker) : known.replicas.end();
      if (replica != known.replicas.end()) replica->second.lost_disk = true;
    }
  }
}

std::optional<ReplicaEnds::Loss> ReplicaEnds::load(const kafka::LogLoaded& fact) {
  auto& known = partition(fact.partition);
  auto& replica = known.replicas[fact.broker];
  const bool lost_power = lost_power_.contains(fact.broker);
  const auto kept = lost_power ? std::min(replica.flushed, replica.end) : replica.end;
  // What is not committed may have been cut off without a word, by a process that died over it.
  const auto expected = std::min(kept, known.highest_watermark);
  std::optional<Loss> loss;
  const bool is_damaged = replica.lost_disk || damage_.has_lied(broker_node(fact.broker));
  if (fact.log_end < expected && !is_damaged && !replica.ends_in_nothing &&
      !doomed_.has_partition(fact.partition))
    loss = {expected, lost_power};
  replica.lost_disk = false;
  if (fact.log_end < replica.end) replica.excused_end = std::max(replica.excused_end, replica.end);
  replica.end = fact.log_end;
  replica.flushed = std::min(replica.flushed, fact.log_end);
  replica.epoch = kafka::LeaderEpoch{-1};
  return loss;
}

void ReplicaEnds::lead(const kafka::BecameLeader& fact, const ReplicaLogs& logs) {
  auto& known = partition(fact.partition);
  const bool leads_again = known.led_in == fact.epoch;
  const bool is_void = known.is_void || fact.epoch_start < known.highest_watermark;
  auto& replica = known.replicas[fact.leader];
  if (fact.epoch_start < replica.excused_end) {
    auto& from = known.losses.try_emplace(fact.epoch, fact.epoch_start).first->second;
    from = std::min(from, fact.epoch_start);
  }
  if (fact.epoch >= std::max(known.led_in, known.valid_since)) {
    known.led_in = fact.epoch;
    // In an epoch of its own the others cut off what it has not got; in the same they cannot know.
    known.is_void = is_void && leads_again;
    if (is_void) known.begin_anew(fact, !leads_again, logs);
  }
  if (std::exchange(replica.has_yet_to_cut, false) || fact.epoch_start > replica.end)
    known.restore_uncut(fact, logs);
  replica.epoch = fact.epoch;
  replica.high_watermark = fact.high_watermark;
  replica.isr = fact.isr;
}

void ReplicaEnds::Replica::reach(kafka::Offset offset) {
  end = offset;
  if (end >= excused_end) excused_end = {};
}

void ReplicaEnds::Partition::cut(const kafka::LogTruncated& fact, const PartitionLogs& logs) {
  const auto to = fact.to;
  const auto& log = logs.replicas.at(fact.broker);
  auto& replica = replicas[fact.broker];
  replica.has_yet_to_cut = false;
  // What it keeps of an older history counts for nothing where another log begins behind it.
  const bool is_retired = std::any_of(logs.replicas.begin(), logs.replicas.end(),
                                      [to](const auto& each) { return to <= each.second.start; });
  replica.end = is_retired ? log.end : std::min(replica.end, to);
  replica.flushed = std::min(replica.flushed, to);
  replica.ends_in_nothing = to <= std::max(log.start, compacted);
}

void ReplicaEnds::Partition::begin_anew(const kafka::BecameLeader& fact, bool cuts_others,
                                        const ReplicaLogs& logs) {
  valid_since = fact.epoch;
  highest_watermark = std::min(highest_watermark, fact.epoch_start);
  for (auto& [broker, replica] : replicas) {
    if (broker == fact.leader) {
      replica.excused_end = {};
      continue;
    }
    if (!cuts_others) continue;
    // A log without a batch has no epoch by which to part from its leader's: it goes on from its
    // end, wherever that is (K-REP-30).
    const auto* log = logs.find(fact.partition, broker);
    const bool is_cut = log != nullptr && !log->batches.empty();
    replica.has_yet_to_cut = is_cut && log->end > fact.epoch_start;
    if (is_cut) replica.end = std::min(replica.end, fact.epoch_start);
    replica.flushed = std::min(replica.flushed, fact.epoch_start);
    replica.excused_end = std::min(replica.excused_end, fact.epoch_start);
  }
}

void ReplicaEnds::Partition::restore_uncut(const kafka::BecameLeader& fact,
                                           const ReplicaLogs& logs) {
  for (auto& [broker, replica] : replicas) {
    if (const auto* log = logs.find(fact.partition, broker))
      replica.end = std::max(replica.end, std::min(log->end, fact.epoch_start));
  }
}

kafka::Offset ReplicaEnds::Partition::kept_since(kafka::LeaderEpoch epoch,
                                                 kafka::Offset end) const {
  for (auto loss = losses.upper_bound(epoch); loss != losses.end(); ++loss)
    end = std::min(end, loss->second);
  return end;
}

}  // namespace logquake::scenario
