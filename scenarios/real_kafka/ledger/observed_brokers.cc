#include "scenarios/real_kafka/ledger/observed_brokers.h"

#include <algorithm>

#include "models/broker/group_facts.h"
#include "models/broker/request_faults.h"
#include "models/broker/share_facts.h"
#include "models/client/facts.h"
#include "models/client/member_facts.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/common/nodes.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::real {
namespace {

bool has_content(const ledger::StoredRecord& stored, const kafka::Record& record) {
  return stored.key == kafka::client::digest_of(record.key) &&
         stored.value == kafka::client::digest_of(record.value) &&
         (stored.timestamp == 0 || stored.timestamp == record.timestamp);
}

}  // namespace

// Modelled brokers record more than a tap on their ports would.
bool ObservedBrokers::can_see(const sim::TraceEvent& event) const {
  if (const auto* appended = event.as<kafka::BatchAppended>()) {
    const auto* records =
        appended->as_leader ? readers_->topics().partition(appended->partition) : nullptr;
    if (records == nullptr) return false;
    // A batch that compaction has rewritten passes the port as a new one.
    const auto batch = kafka::wire::decode(appended->bytes);
    return batch && !std::ranges::all_of(batch->records, [&](const auto& each) {
             const auto known =
                 records->latest_at(appended->base_offset.value() + each.offset_delta);
             return known != ledger::no_record && has_content((*records)[known], each.record);
           });
  }
  // A port shows that a commit has no generation, but not which generation the group has.
  if (const auto* admitted = event.as<kafka::OffsetCommitAdmitted>())
    return admitted->generation < kafka::Generation{0};
  const bool is_of_server =
      event.node_name.starts_with("broker-") || event.node_name.starts_with("controller-");
  return !is_of_server || event.kind().starts_with("node.") || event.kind().starts_with("fault.") ||
         event.as<kafka::ProduceAcknowledged>() != nullptr ||
         event.as<kafka::ProduceRefused>() != nullptr ||
         event.as<kafka::RequestFailed>() != nullptr ||
         event.as<kafka::ShareRecordsAcquired>() != nullptr ||
         event.as<kafka::ShareFetchEmpty>() != nullptr ||
         event.as<kafka::ShareFetchUnanswered>() != nullptr ||
         event.as<kafka::ShareSettlementBegan>() != nullptr ||
         event.as<kafka::ShareRecordsSettled>() != nullptr ||
         event.as<kafka::OffsetDeleted>() != nullptr ||
         event.as<kafka::OffsetCommitted>() != nullptr;
}

void ObservedBrokers::on_fact(const sim::TraceEvent& event) {
  auto& topics = readers_->topics();
  if (const auto* appended = event.as<kafka::BatchAppended>()) {
    if (appended->as_leader && !appended->partition.topic.starts_with("__"))
      note_append(*appended, event);
  } else if (const auto* advanced = event.as<kafka::HighWatermarkAdvanced>()) {
    auto* records = topics.partition(advanced->partition);
    for (auto number = records == nullptr ? 0 : records->end(); number-- > 0;) {
      auto& record = (*records)[number];
      if (record.offset >= advanced->offset.value()) continue;
      if (record.epoch != advanced->epoch.value() || std::exchange(record.was_committed, true))
        break;
    }
  } else if (const auto* answered = event.as<kafka::ProduceAcknowledged>()) {
    const auto* records = topics.partition(answered->partition);
    const auto first =
        records == nullptr ? ledger::no_record : records->latest_at(answered->base_offset.value());
    if (first != ledger::no_record) answers_[(*records)[first].fact] = event.at;
  } else if (const auto* position = event.as<kafka::client::PositionSet>()) {
    if (position->why == "earliest")
      listed_starts_[position->partition] = {event.at, position->offset.value()};
  } else {
    note_transaction(event);
    faults_.on_fact(event);
  }
}

void ObservedBrokers::note_append(const kafka::BatchAppended& fact, const sim::TraceEvent& event) {
  const auto header = kafka::wire::read_header(fact.bytes);
  if (!header || header->is_control) return;
  last_appends_[fact.partition.topic] = event.at;
  auto* records = readers_->topics().partition(fact.partition);
  if (records == nullptr || !header->is_transactional) return;
  auto& transaction = by_epoch_[{fact.producer_id, fact.producer_epoch}];
  if (!transaction) transaction = std::make_shared<Transaction>(Transaction{event.id});
  beginnings_.try_emplace(transaction->began, event.at);
  transaction->partitions.insert(fact.partition);
  for (auto number = records->end(); number-- > 0 && (*records)[number].fact == event.id;)
    (*records)[number].transaction = transaction;
}

void ObservedBrokers::note_transaction(const sim::TraceEvent& event) {
  namespace client = kafka::client;
  if (const auto* began = event.as<client::TransactionBegan>()) {
    by_session_[began->session] = by_epoch_[{began->producer_id, began->producer_epoch}] =
        std::make_shared<Transaction>(
            Transaction{event.id, event.node, began->client, began->session});
    beginnings_[event.id] = event.at;
  } else if (const auto* sent = event.as<client::TransactionOffsetSent>()) {
    by_session_.at(sent->session)->offsets.push_back(*sent);
  } else if (const auto* ending = event.as<client::TransactionEnding>()) {
    by_session_.at(ending->session)->asked_to_commit |= ending->commits;
  } else if (const auto* ended = event.as<client::TransactionEnded>()) {
    auto& transaction = *by_session_.at(ended->session);
    transaction.was_told_committed |= ended->commits;
    readers_->end_transaction(transaction, ended->commits);
  }
}

const TransactionLog::Transaction* ObservedBrokers::transaction_at(
    const kafka::TopicPartition& partition, std::int64_t offset) const {
  const auto* records = readers_->topics().partition(partition);
  const auto number = records == nullptr ? ledger::no_record : records->latest_at(offset);
  return number == ledger::no_record ? nullptr : (*records)[number].transaction.get();
}

void ObservedBrokers::apply_read_back() {
  for (auto& records : readers_->topics().partitions()) {
    mark_removed(records);
    for (auto number = records.begin(); number < records.end(); ++number) {
      const auto& record = records[number];
      if (!record.transaction || !record.is_acknowledged || record.transaction->was_told_committed)
        continue;
      if (const auto seen = visibility(records, record);
          seen && seen != TransactionLog::Visibility::open)
        readers_->end_transaction(*record.transaction,
                                  seen == TransactionLog::Visibility::committed);
    }
  }
}

void ObservedBrokers::mark_removed(PartitionRecords& records) const {
  const auto log = end_.logs.find(records.name);
  const auto known = cluster_.partitions.find(records.name);
  if (log == end_.logs.end() || known == cluster_.partitions.end()) return;
  records.created = known->second.terms.front().since;
  const bool is_compacted =
      cluster_.config(records.topic, "cleanup.policy").find("compact") != std::string::npos;
  // The cleaner goes on after a record was read back, and an earlier leader has compacted by itself.
  if (is_compacted)
    records.unseen_compaction_since =
        known->second.terms.size() > 1 ? Instant() : log->second.first_read;
  const auto start = log_start(records.name);
  for (auto number = records.begin(); number < records.end(); ++number) {
    auto& record = records[number];
    record.has_expired = record.offset < start;
    // Compaction leaves a gap, where a truncation lets other records take the offsets.
    record.was_compacted = is_compacted && !record.has_expired && record.offset < log->second.end &&
                           entry_at(records, record.offset) == nullptr;
    records.follows_deleted |=
        !is_in_log(records, record) && fate_of_missing(records, record) == Fate::deleted;
  }
}

std::int64_t ObservedBrokers::log_start(const kafka::TopicPartition& partition) const {
  const auto read = end_.logs.at(partition).start;
  const auto listed = listed_starts_.find(partition);
  const bool is_newer = listed != listed_starts_.end() && listed->second.first > end_.read_at;
  return is_newer ? std::max(read, listed->second.second) : read;
}

const FinalLog::Entry* ObservedBrokers::entry_at(const PartitionRecords& records,
                                                 std::int64_t offset) const {
  const auto log = end_.logs.find(records.name);
  if (log == end_.logs.end()) return nullptr;
  const auto entry =
      std::ranges::lower_bound(log->second.entries, offset, {}, &FinalLog::Entry::offset);
  return entry != log->second.entries.end() && entry->offset == offset ? &*entry : nullptr;
}

bool ObservedBrokers::is_in_log(const PartitionRecords& records, const StoredRecord& record) const {
  const auto* entry = entry_at(records, record.offset);
  return entry != nullptr && has_content(record, entry->record);
}

Instant ObservedBrokers::acknowledged_at(const StoredRecord& record) const {
  const auto answer = answers_.find(record.fact);
  return answer == answers_.end() ? record.at : answer->second;
}

ledger::Fate ObservedBrokers::fate_of_missing(const PartitionRecords& records,
                                              const StoredRecord& record) const {
  if (end_.read_at <= acknowledged_at(record)) return Fate::leaderless;
  const auto end = log_end(records);
  const auto known = cluster_.partitions.find(records.name);
  if (!end || known == cluster_.partitions.end() ||
      cluster_.topics.at(records.topic).created > acknowledged_at(record) + metadata_delay)
    return Fate::deleted;
  const bool is_held_back =
      record.offset >= *end && known->second.terms.back().isr.size() < least_in_sync(known->second);
  return is_held_back ? Fate::leaderless : Fate::lost;
}

void ObservedBrokers::locate(const PartitionRecords& records, std::span<Fate> fates,
                             sim::Simulation* /*simulation*/) const {
  auto number = records.begin();
  for (auto& fate : fates) {
    const auto& record = records[number];
    // An entry of the log stands for one copy, although a retry may have taken the offset of a truncated one.
    const auto found =
        records.find(record.offset, [&](auto each) { return is_in_log(records, records[each]); });
    // Retention may have deleted it since it was read back.
    const auto stored = record.has_expired ? Fate::expired : Fate::in_log;
    fate = found == number++ ? stored : fate_of_missing(records, record);
  }
}

std::optional<std::int64_t> ObservedBrokers::log_end(const PartitionRecords& records) const {
  const auto log = end_.logs.find(records.name);
  return log == end_.logs.end() ? std::nullopt : std::optional(log->second.end);
}

std::optional<TransactionLog::Visibility> ObservedBrokers::visibility(
    const PartitionRecords& records, const StoredRecord& record) const {
  using enum TransactionLog::Visibility;
  if (is_in_log(records, record)) {
    const auto seen = entry_at(records, record.offset)->visibility;
    return seen == FinalLog::Visibility::visible   ? committed
           : seen == FinalLog::Visibility::aborted ? aborted
                                                   : open;
  }
  if (fate_of_missing(records, record) == Fate::leaderless) return open;
  // What a real client was told is not known, so the loss of its record must not pass for an abort.
  return record.transaction->session == 0 ? std::optional(committed) : std::nullopt;
}

ledger::Outcome ObservedBrokers::why_unreadable(const PartitionRecords& /*records*/,
                                                const StoredRecord& record) const {
  return ledger::pending(end_.read_at <= acknowledged_at(record)
                             ? Phrase("the topic was not read back after them")
                             : Phrase("too few replicas are in sync for them to become readable"));
}

}  // namespace logquake::scenario::real
