#include "scenarios/kafka/views/replica_logs.h"

#include <algorithm>
#include <set>
#include <utility>

#include "sim/base/check.h"
#include "sim/base/hot.h"

namespace logquake::scenario {

void ReplicaLogs::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<kafka::BatchAppended, kafka::LogTruncated, kafka::LogLoaded,
                     kafka::LogStartMoved, kafka::LogCleaned, kafka::ReplicaDeleted,
                     kafka::TopicDeleted>();
  if (const auto* appended = event.as<kafka::BatchAppended>()) {
    append(*appended, event.id);
  } else if (const auto* truncated = event.as<kafka::LogTruncated>()) {
    auto& log = partitions_[truncated->partition].replicas[truncated->broker];
    log.cut_off.insert(log.first_cut_at(truncated->to), log.batches.cend());
    truncate(log, truncated->to);
  } else if (const auto* loaded = event.as<kafka::LogLoaded>()) {
    load(*loaded);
  } else if (const auto* moved = event.as<kafka::LogStartMoved>()) {
    auto& log = partitions_[moved->partition].replicas[moved->broker];
    log.start = std::max(log.start, moved->log_start);
    log.end = std::max(log.end, moved->log_start);  // it begins anew there
    const auto is_below = [&](const auto& batch) { return batch.second.last_offset < log.start; };
    log.batches.erase(log.batches.begin(),
                      std::partition_point(log.batches.begin(), log.batches.end(), is_below));
  } else if (const auto* cleaned = event.as<kafka::LogCleaned>()) {
    clean(*cleaned);
  } else if (const auto* gone = event.as<kafka::ReplicaDeleted>()) {
    partitions_[gone->partition].replicas.erase(gone->broker);
  } else if (const auto ended = TopicIncarnation::ended_at(event)) {
    ended->erase_from(partitions_);
  }
}

LoggedBatches::const_iterator ReplicaLog::first_cut_at(kafka::Offset offset) const {
  return std::partition_point(batches.begin(), batches.end(), [offset](const auto& batch) {
    return batch.second.last_offset < offset;
  });
}

const ReplicaLog* ReplicaLogs::find(const kafka::TopicPartition& partition,
                                    kafka::BrokerId broker) const {
  const auto logs = partitions_.find(partition);
  if (logs == partitions_.end()) return nullptr;
  const auto log = logs->second.replicas.find(broker);
  return log == logs->second.replicas.end() ? nullptr : &log->second;
}

bool ReplicaLogs::is_compacted(const kafka::TopicPartition& partition, kafka::Offset base,
                               kafka::LeaderEpoch epoch) const {
  const auto logs = partitions_.find(partition);
  if (logs == partitions_.end()) return false;
  const auto gone = logs->second.compacted.find(base);
  return gone != logs->second.compacted.end() && epoch <= gone->second;
}

LOGQUAKE_HOT void ReplicaLogs::append(const kafka::BatchAppended& fact, sim::EventId id) {
  LOGQUAKE_CHECK(fact.base_offset <= fact.last_offset, "an appended batch has an offset");
  auto& partition = partitions_[fact.partition];
  auto& log = partition.replicas[fact.broker];
  if (fact.as_leader && fact.epoch >= partition.led_in) {
    partition.led_in = fact.epoch;
    // A leader that gives an offset out twice in its epoch writes another batch than before.
    const auto gone = partition.compacted.find(fact.base_offset);
    if (gone != partition.compacted.end() && gone->second == fact.epoch)
      partition.compacted.erase(gone);
  }
  log.batches.insert_or_assign(log.batches.end(), fact.base_offset,
                               LoggedBatch{fact.last_offset, fact.epoch, fact.digest, id});
  log.cut_off.clear();
  log.end = fact.last_offset + 1;
}

void ReplicaLogs::clean(const kafka::LogCleaned& fact) {
  auto& partition = partitions_[fact.partition];
  auto& batches = partition.replicas[fact.broker].batches;
  const auto note = [&](kafka::Offset base, kafka::LeaderEpoch epoch) {
    auto& latest = partition.compacted.try_emplace(base, epoch).first->second;
    latest = std::max(latest, epoch);
  };
  std::set<kafka::Offset> rewritten;  // some of them are left without records
  for (const auto& each : fact.rewritten) {
    rewritten.insert(each.base_offset);
    const auto batch = batches.find(each.base_offset);
    if (batch != batches.end()) batch->second.digest = each.digest;
    note(each.base_offset, batch != batches.end() ? batch->second.epoch : partition.led_in);
  }
  for (const auto& range : fact.removed) {
    LOGQUAKE_CHECK(range.first <= range.last, "compaction reports ranges that have an offset");
    auto batch = batches.lower_bound(range.first);
    while (batch != batches.end() && batch->second.last_offset <= range.last) {
      note(batch->first, batch->second.epoch);
      batch = rewritten.contains(batch->first) ? std::next(batch) : batches.erase(batch);
    }
  }
}

bool PartitionLogs::has_gap(kafka::Offset from, kafka::Offset to) const {
  return std::any_of(replicas.begin(), replicas.end(), [&](const auto& replica) {
    const auto& log = replica.second;
    return log.end > to && log.batches.lower_bound(from) == log.batches.lower_bound(to);
  });
}

kafka::Offset PartitionLogs::lowest_start() const {
  const auto start = [](const auto& replica) { return replica.second.start; };
  return replicas.empty() ? kafka::Offset{} : start(*std::ranges::min_element(replicas, {}, start));
}

std::optional<kafka::Offset> PartitionLogs::start_beyond(kafka::Offset end) const {
  std::optional<kafka::Offset> furthest;
  for (const auto& [broker, log] : replicas) {
    if (log.start > end) furthest = std::max(furthest.value_or(log.start), log.start);
  }
  return furthest;
}

void ReplicaLogs::truncate(ReplicaLog& log, kafka::Offset to) {
  const auto first = log.first_cut_at(to);
  log.end = std::min({log.end, to, first == log.batches.cend() ? to : first->first});
  log.batches.erase(first, log.batches.cend());
  log.start = std::min(log.start, to);
}

void ReplicaLogs::load(const kafka::LogLoaded& fact) {
  auto& log = partitions_[fact.partition].replicas[fact.broker];
  LOGQUAKE_CHECK(fact.log_start <= fact.log_end, "a loaded log does not end before its start");
  const auto cut_off = std::exchange(log.cut_off, {});
  log.batches.insert(cut_off.lower_bound(std::max(log.start, fact.log_start)), cut_off.end());
  truncate(log, fact.log_end);
  log.end = fact.log_end;
  log.start = std::max(log.start, fact.log_start);
}

}  // namespace logquake::scenario
