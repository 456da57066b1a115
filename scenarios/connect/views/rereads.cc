#include "scenarios/connect/views/rereads.h"

#include <algorithm>

#include "models/broker/facts.h"
#include "models/client/facts.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

void Rereads::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<connect::RecordRead, connect::RecordProduced, connect::SourceOffsetsCommitted,
                     connect::TaskStarted, connect::WorkerStarted, sim::FaultStruck,
                     kafka::LeaderElected, connect::StatusWritten, sim::NodeLostPower,
                     sim::NodeLostDisk, kafka::LogLoaded, connect::ConnectorRemoved,
                     connect::ConnectorConfigured, sim::Buggified, connect::TaskCancelled,
                     connect::OffsetCommitFailed, kafka::DeletionOrdered>();
  if (const auto* read = event.as<connect::RecordRead>()) {
    if (may_write_late_ && covered_.empty()) return;
    Life& life = lives_[{event.node, read->connector, read->task}];
    Record record{read->connector, read->source_partition, read->source_offset};
    const auto covered = covered_.find(record);
    if (covered != covered_.end() && covered->second < life.started)
      repeated_.insert(std::move(record));
    if (!may_write_late_) life.uncommitted[read->source_partition].push_back(read->source_offset);
  } else if (const auto* produced = event.as<connect::RecordProduced>()) {
    if (!repeated_.empty() && repeated_.erase({produced->connector, produced->source_partition,
                                               produced->source_offset}) > 0)
      places_.emplace(produced->partition, produced->offset);
  } else if (const auto* committed = event.as<connect::SourceOffsetsCommitted>()) {
    commit(*committed, event);
  } else if (const auto* started = event.as<connect::TaskStarted>()) {
    lives_[{event.node, started->connector, started->task}] = {event.id};
    newest_[{started->connector, started->task}] = event.id;
  } else if (const auto* worker = event.as<connect::WorkerStarted>()) {
    is_distributed_ = !worker->group.empty();
  } else {
    note_trouble(event);
  }
}

void Rereads::commit(const connect::SourceOffsetsCommitted& fact, const sim::TraceEvent& event) {
  Life& life = lives_[{event.node, fact.connector, fact.task}];
  if (life.started != newest_[{fact.connector, fact.task}]) {  // an old task stores its own offset
    covered_.clear();
    may_write_late_ = true;
  }
  if (may_write_late_ || !is_distributed_) return;
  auto& offsets = life.uncommitted[fact.source_partition];
  // The record of the stored offset itself is left out: others may have the same offset.
  const auto stored = std::ranges::find(offsets, fact.source_offset);
  if (stored == offsets.end()) return;
  for (auto offset = offsets.begin(); offset != stored; ++offset)
    covered_.try_emplace({fact.connector, fact.source_partition, *offset}, event.id);
  offsets.erase(offsets.begin(), stored);
}

void Rereads::note_trouble(const sim::TraceEvent& event) {
  const auto* fault = event.as<sim::FaultStruck>();
  const auto* elected = event.as<kafka::LeaderElected>();
  const auto* status = event.as<connect::StatusWritten>();
  const auto* dark = event.as<sim::NodeLostPower>();
  const bool may_go_back =
      (elected != nullptr && elected->unclean) ||
      (status != nullptr && status->status == "STOPPED") ||
      (dark != nullptr && dark->node.starts_with("broker-")) ||
      event.as<sim::NodeLostDisk>() != nullptr || event.as<kafka::LogLoaded>() != nullptr ||
      TopicIncarnation::deleting_at(event) || event.as<connect::ConnectorRemoved>() != nullptr ||
      event.as<connect::ConnectorConfigured>() != nullptr;
  if (may_go_back && (!covered_.empty() || fault_has_struck_)) {
    covered_.clear();
    may_write_late_ = true;
  }
  fault_has_struck_ = fault_has_struck_ || fault != nullptr;
  may_write_late_ = may_write_late_ ||
                    (fault != nullptr && fault->fault != "process_crash" &&
                     fault->fault != "restart" && fault->fault != "invoke") ||
                    event.as<sim::Buggified>() != nullptr ||
                    event.as<connect::TaskCancelled>() != nullptr ||
                    event.as<connect::OffsetCommitFailed>() != nullptr;
}

}  // namespace logquake::scenario
