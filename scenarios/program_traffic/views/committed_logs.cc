#include "scenarios/program_traffic/views/committed_logs.h"

#include <algorithm>
#include <utility>

#include "models/broker/replication_facts.h"
#include "models/protocol/wire/record_batch.h"
#include "models/protocol/wire/transaction_marker.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::traffic {
namespace {

std::string id_in(const kafka::Record& record) {
  std::string id;
  if (!record.value) return id;
  for (const auto byte : *record.value) {
    if (static_cast<char>(byte) == ' ') break;
    id += static_cast<char>(byte);
  }
  return id;
}

}  // namespace

CommittedLogs::Changes CommittedLogs::on_fact(const sim::TraceEvent& event) {
  if (const auto* batch = event.as<kafka::BatchAppended>()) return append(*batch, event.id);
  if (const auto* mark = event.as<kafka::HighWatermarkAdvanced>())
    return advance(mark->partition, mark->leader, mark->offset, event.at);
  if (const auto* leads = event.as<kafka::BecameLeader>()) {
    auto& partition = partitions_[leads->partition];
    if (leads->epoch < partition.epoch) return {};
    partition.epoch = leads->epoch;
    if (leads->epoch_start < partition.end)
      damage_ = Phrase("a leader of {} lost committed records", leads->partition);
    return advance(leads->partition, leads->leader, leads->high_watermark, event.at);
  }
  if (const auto* moved = event.as<kafka::LogStartMoved>()) {
    if (logs_.contains(moved->partition))
      damage_ = Phrase("records were deleted from {}", moved->partition);
  } else if (const auto* cleaned = event.as<kafka::LogCleaned>()) {
    if (logs_.contains(cleaned->partition))
      damage_ = Phrase("{} was compacted", cleaned->partition);
  } else if (const auto deleted = TopicIncarnation::deleting_at(event)) {
    damage_ = Phrase("topic {} was deleted", deleted->name());
  }
  return {};
}

CommittedLogs::Changes CommittedLogs::append(const kafka::BatchAppended& fact, sim::EventId id) {
  Changes changes;
  auto& partition = partitions_[fact.partition];
  if (fact.partition.topic.starts_with("__")) return changes;
  auto& tail = partition.uncommitted[fact.broker];
  tail.erase(tail.lower_bound(fact.base_offset), tail.end());  // it was truncated
  tail.erase(tail.begin(), tail.lower_bound(partition.end));
  const auto is_of_producer = [&fact](const auto& each) {
    const auto header = kafka::wire::read_header(each.second.bytes);
    return header && header->producer_id == fact.producer_id;
  };
  if (fact.as_leader && fact.base_sequence > 0 && !partition.producers.contains(fact.producer_id) &&
      std::ranges::none_of(tail, is_of_producer)) {
    if (const auto batch = kafka::wire::decode(fact.bytes); batch && !batch->records.empty())
      changes.after_sequence_gap = id_in(batch->records.front().record);
  }
  tail[fact.base_offset] = {Bytes(fact.bytes.begin(), fact.bytes.end()), id};
  return changes;
}

CommittedLogs::Changes CommittedLogs::advance(const kafka::TopicPartition& name,
                                              kafka::BrokerId leader, kafka::Offset end,
                                              Instant now) {
  using enum LoggedRecord::State;
  Changes changes;
  auto& partition = partitions_[name];
  for (const auto& [base, stored] : partition.uncommitted[leader]) {
    if (base < partition.end || base >= end) continue;
    const auto batch = kafka::wire::decode(stored.bytes);
    if (!batch) continue;
    const auto& header = batch->header;
    partition.producers.insert(header.producer_id);
    auto& undecided = partition.open[header.producer_id];
    if (const auto marker =
            header.is_control ? kafka::wire::marker_in(stored.bytes) : std::nullopt) {
      for (auto* record : std::exchange(undecided, {})) {
        record->state = marker->commits ? visible : aborted;
        changes.decided.push_back(record);
      }
      continue;
    }
    for (const auto& each : batch->records) {
      const auto offset = base.value() + each.offset_delta;
      auto& record = logs_[name][offset] = {
          id_in(each.record), name, offset, header.is_transactional ? open : visible,
          stored.fact,        now};
      changes.added.push_back(&record);
      if (header.is_transactional) {
        undecided.push_back(&record);
      } else {
        changes.decided.push_back(&record);
      }
    }
  }
  partition.end = std::max(partition.end, end);
  return changes;
}

const LoggedRecord* CommittedLogs::find(const kafka::TopicPartition& partition,
                                        std::int64_t offset) const {
  const auto log = logs_.find(partition);
  return log != logs_.end() && log->second.contains(offset) ? &log->second.at(offset) : nullptr;
}

const LoggedRecord* CommittedLogs::next(const kafka::TopicPartition& partition,
                                        std::int64_t offset) const {
  const auto log = logs_.find(partition);
  if (log == logs_.end()) return nullptr;
  const auto found = std::find_if(
      log->second.lower_bound(offset), log->second.end(),
      [](const auto& each) { return each.second.state != LoggedRecord::State::aborted; });
  return found == log->second.end() ? nullptr : &found->second;
}

}  // namespace logquake::scenario::traffic
