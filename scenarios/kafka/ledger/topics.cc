#include "scenarios/kafka/ledger/topics.h"

#include <algorithm>
#include <array>

#include "models/broker/config.h"
#include "models/broker/facts.h"
#include "models/broker/kraft/metadata_state.h"
#include "models/client/transaction_facts.h"
#include "models/protocol/internal_topics.h"
#include "reports/plain_text.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/common/served_facts.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/phrase.h"
#include "sim/faults/clock_faults.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::ledger {

Topics::Topics(std::set<std::string> internal, bool keeps_content)
    : internal_(std::move(internal)),
      keeps_content_(keeps_content),
      history_([this](const sim::TraceEvent& event) { before_removal(event); }) {}

void Topics::leave_out(const std::string& topic) { internal_.insert(topic); }

PartitionRecords* Topics::partition(const kafka::TopicPartition& name) {
  if (name.topic.starts_with("__")) return nullptr;
  const auto [known, is_new] = current_.try_emplace(name, nullptr);
  if (is_new && !internal_.contains(name.topic)) {
    known->second = &partitions_.emplace_back(partitions_.size(), name);
    known->second->producer_expiry = producer_expiry_;
    known->second->created = now_;
    known->second->survives_power_loss = has_eligible_leaders_;
    known->second->follows_deleted = once_deleted_.contains(known->second->topic);
    // A batch that was retried against the deleted topic is stored in its successor.
    known->second->has_retries = known->second->follows_deleted &&
                                 std::ranges::any_of(partitions_, [&name](const auto& each) {
                                   return each.name == name && each.has_retries;
                                 });
  }
  return known->second;
}

bool Topics::has_topic(const std::string& topic) const {
  return std::ranges::find(partitions_, topic, &PartitionRecords::topic) != partitions_.end();
}

void Topics::on_fact(const sim::TraceEvent& event) {
  now_ = event.at;
  node_ = event.node;
  if (brokers_ == &modelled_) history_.on_fact(event);

  kinds_.pass(event, [&] { read_fact(event); });
}

inline void Topics::read_fact(const sim::TraceEvent& event) {
  event.subscribe_to<
      kafka::BatchAppended, kafka::client::RecordAcknowledged, kafka::HighWatermarkAdvanced,
      kafka::client::RecordSent, kafka::ProduceAcknowledged, BatchAcknowledgedOutside,
      kafka::client::BatchRetried, kafka::client::SequenceReused, kafka::ProduceRefused,
      kafka::kraft::MetadataChanged, kafka::BecameLeader, kafka::ReplicaDeleted,
      kafka::client::RecordFailed, sim::FaultStruck, kafka::IsrShrank, kafka::IsrExpanded,
      kafka::LeaderElected, sim::NodeCrashed, sim::NodeLostPower, sim::NodeExited,
      kafka::TopicDeleted, kafka::DeletionOrdered, kafka::client::TransactionBegan,
      kafka::client::TransactionEnding, kafka::client::TransactionEnded,
      kafka::client::TransactionFailed, kafka::SegmentDeleted>();
  if (const auto* appended = event.as<kafka::BatchAppended>()) {
    auto* records = appended->as_leader ? partition(appended->partition) : nullptr;
    if (records == nullptr) return;
    auto number = records->end();
    records->append(*appended, event, keeps_content_);
    const auto& transaction = history_->transactions().last_appended();
    for (; transaction && number < records->end(); ++number)
      (*records)[number].transaction = transaction;
  } else if (const auto* deleted = event.as<kafka::SegmentDeleted>()) {
    note_early_expiry(*deleted);
  } else if (const auto* acknowledged = event.as<kafka::client::RecordAcknowledged>()) {
    const auto sent = sends_.acknowledge(*acknowledged, event.at);
    if (auto* records = partition(acknowledged->partition))
      records->acknowledge(*acknowledged, event, sent);
  } else if (const auto* advanced = event.as<kafka::HighWatermarkAdvanced>()) {
    auto* records = partition(advanced->partition);
    if (records != nullptr && advanced->epoch == records->epoch)
      records->commit_below(advanced->offset.value());
  } else if (const auto* sending = event.as<kafka::client::RecordSent>()) {
    sends_.send(*sending, event);
  } else if (const auto* answered = event.as<kafka::ProduceAcknowledged>()) {
    // Only served platforms keep content, and only there the wire is all that is known.
    if (auto* records = keeps_content_ ? partition(answered->partition) : nullptr)
      records->last_acks = answered->acks;
  } else if (const auto* outside = event.as<BatchAcknowledgedOutside>()) {
    if (auto* records = partition(outside->partition))
      records->acknowledge_batch(outside->offset.value(), records->last_acks);
  } else if (const auto* retried = event.as<kafka::client::BatchRetried>()) {
    auto* records = partition(retried->partition);
    if (records == nullptr) return;
    records->has_retries = true;
    records->retries.insert(event.at);
    if (retried->error == kafka::ErrorCode::out_of_order_sequence_number ||
        retried->error == kafka::ErrorCode::unknown_producer_id)
      records->sequence_gaps.insert(event.at);
  } else if (const auto* reused = event.as<kafka::client::SequenceReused>()) {
    if (auto* records = partition(reused->partition)) records->reused_sequences.insert(event.at);
  } else if (const auto* refused = event.as<kafka::ProduceRefused>()) {
    // The producer splits such a batch and sends the pieces, even with retries=0 (K-PRD-14).
    auto* records = partition(refused->partition);
    if (records == nullptr || refused->error != "MESSAGE_TOO_LARGE") return;
    records->has_retries = true;
    records->retries.insert(event.at);
  } else if (const auto* changed = event.as<kafka::kraft::MetadataChanged>()) {
    if (has_eligible_leaders_) note_elections(*changed);
  } else if (event.type->level >= sim::Level::debug && !sends_.on_transaction(event)) {
    on_replication_fact(event);
  }
}

void Topics::on_replication_fact(const sim::TraceEvent& event) {
  const auto note_isr = [this](const auto& fact) {
    auto* records = partition(fact.partition);
    if (records == nullptr || fact.epoch < records->epoch) return false;
    records->in_sync = static_cast<std::int16_t>(fact.isr.size());
    return true;
  };
  if (const auto* led = event.as<kafka::BecameLeader>()) {
    if (!note_isr(*led)) return;
    partition(led->partition)->begin_term(led->leader, led->epoch, event.at);
  } else if (const auto* gone = event.as<kafka::ReplicaDeleted>()) {
    auto* records = partition(gone->partition);
    if (records != nullptr && records->leader == gone->broker) records->is_led = false;
  } else if (event.type->level < sim::Level::info) {
    return;
  } else if (const auto* failed = event.as<kafka::client::RecordFailed>()) {
    sends_.fail(*failed, event.at);
    // One failed batch makes the producer raise its epoch for all partitions.
    for (auto& records : partitions_) records.sequence_gaps.insert(event.at);
  } else if (const auto* struck = event.as<sim::FaultStruck>()) {
    note_fault(*struck);
  } else if (const auto* shrank = event.as<kafka::IsrShrank>()) {
    note_isr(*shrank);
  } else if (const auto* expanded = event.as<kafka::IsrExpanded>()) {
    note_isr(*expanded);
  } else if (const auto* elected = event.as<kafka::LeaderElected>()) {
    auto* records = partition(elected->partition);
    if (records == nullptr) return;
    records->replicas = static_cast<std::int16_t>(elected->replicas.size());
    if (elected->epoch > records->epoch && elected->leader != records->leader)
      records->is_led = false;
  } else if (const auto deleting = TopicIncarnation::deleting_at(event)) {
    for (auto& records : partitions_) records.is_deleted |= deleting->has_partition(records.name);
  } else if (const auto ended = TopicIncarnation::ended_at(event)) {
    for (auto& records : partitions_) records.is_deleted |= ended->has_partition(records.name);
    ended->erase_from(current_);
    once_deleted_.insert(ended->name());
  } else if (const auto* crashed = event.as<sim::NodeCrashed>()) {
    end_process(crashed->node);
  } else if (const auto* dark = event.as<sim::NodeLostPower>()) {
    end_process(dark->node);
  } else if (const auto* exited = event.as<sim::NodeExited>()) {
    end_process(exited->node);
  }
}

// Steps (3) and (4) of K-REP-63 elect a replica that may lack committed records.
void Topics::note_elections(const kafka::kraft::MetadataChanged& fact) {
  for (const auto& [id, after] : fact.after->partitions) {
    const auto before = fact.before->partitions.find(id);
    if (before == fact.before->partitions.end() || after.leader == kafka::no_broker ||
        kafka::kraft::has(before->second.isr, after.leader) ||
        kafka::kraft::has(before->second.elr, after.leader))
      continue;
    if (auto* records = partition(id)) records->survives_power_loss = false;
  }
}

void Topics::note_fault(const sim::FaultStruck& fault) {
  constexpr std::array of_clocks{sim::ClockStep::key, sim::ClockDrift::key, sim::ClockOffset::key,
                                 sim::ClockSmear::key};
  if (std::ranges::find(of_clocks, fault.fault) != of_clocks.end()) {
    offsets_retention_ = {};
    has_clock_fault_ = true;
  }
  if (!DiskDamage::is_lie(fault)) return;
  has_eligible_leaders_ = false;  // the broker cannot know what its disk has lost
  for (auto& records : partitions_) records.survives_power_loss = false;
}

// A record keeps its timestamp through a backlog or a Streams application, so minutes are usual.
void Topics::note_early_expiry(const kafka::SegmentDeleted& deleted) {
  constexpr Duration much_too_early = 1h;
  auto* records = partition(deleted.partition);
  if (records == nullptr || deleted.why != "time" || deleted.config == nullptr || has_clock_fault_)
    return;
  if (deleted.config->compacts()) return;  // a window's changelog is meant to expire by event time
  const auto retention = deleted.config->retention;
  for (auto offset = deleted.base_offset.value(); offset < deleted.end_offset.value(); ++offset) {
    const auto number = records->find(offset, [](RecordNumber) { return true; });
    if (number == no_record || now_ - (*records)[number].at + much_too_early > retention) continue;
    auto& record = (*records)[number];
    record.has_expired_early = true;
    if (records->early_expiry.empty())
      records->early_expiry = Phrase(
          "retention deleted them after {}, although retention.ms is {} h, because it counts from "
          "their own timestamps, such as {} ms since 1970",
          report::rounded_text(now_ - record.at), retention / 1h, record.timestamp);
  }
}

void Topics::before_removal(const sim::TraceEvent& event) {
  if (const auto* moved = event.as<kafka::LogStartMoved>()) {
    mark(moved->partition, moved->broker, 0, moved->log_start.value(), &StoredRecord::has_expired);
  } else if (const auto* cleaned = event.as<kafka::LogCleaned>()) {
    for (const auto& [first, last] : cleaned->removed)
      mark(cleaned->partition, cleaned->broker, first.value(), last.value() + 1,
           &StoredRecord::was_compacted);
  }
}

void Topics::mark(const kafka::TopicPartition& name, kafka::BrokerId broker, std::int64_t from,
                  std::int64_t to, bool StoredRecord::*flag) {
  auto* records = partition(name);
  const auto* log = history_->logs().find(name, broker);
  if (records == nullptr || log == nullptr) return;
  for (auto batch = log->first_cut_at(kafka::Offset(from));
       batch != log->batches.end() && batch->first.value() < to; ++batch) {
    const auto& logged = batch->second;
    const auto end = std::min(to, logged.last_offset.value() + 1);
    for (auto offset = std::max(from, batch->first.value()); offset < end; ++offset) {
      auto number =
          records->find(offset, [&](auto each) { return (*records)[each].crc == logged.digest; });
      if (number == no_record) {  // compaction has rewritten the batch
        number = records->find(
            offset, [&](auto each) { return (*records)[each].epoch == logged.epoch.value(); });
      }
      if (number != no_record) (*records)[number].*flag = true;
    }
  }
}

void Topics::end_process(const std::string& node) {
  sends_.end_process(node, now_);
  const auto broker = broker_of_node(node);
  for (auto& records : partitions_) records.is_led = records.is_led && records.leader != broker;
}

}  // namespace logquake::scenario::ledger
