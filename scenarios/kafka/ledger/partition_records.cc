#include "scenarios/kafka/ledger/partition_records.h"

#include <algorithm>

#include "models/protocol/wire/record_batch.h"
#include "scenarios/kafka/views/replica_logs.h"

namespace logquake::scenario::ledger {

const kafka::Record& RecordContents::of(const StoredRecord& record) {
  if (decoded_ != record.batch.get()) batch_ = kafka::wire::decode(*record.batch).value();
  decoded_ = record.batch.get();
  // A real broker's batch may be compacted when it is first seen.
  return std::ranges::lower_bound(batch_.records, record.offset - batch_.header.base_offset.value(),
                                  {},
                                  [](const auto& each) { return std::int64_t{each.offset_delta}; })
      ->record;
}

PartitionRecords::PartitionRecords(std::size_t number, kafka::TopicPartition partition)
    : id(number), name(std::move(partition)), topic(name.topic) {}

void PartitionRecords::append(const kafka::BatchAppended& fact, const sim::TraceEvent& event,
                              bool keeps_content) {
  const auto header = kafka::wire::read_header(fact.bytes);
  if (!header || header->is_control) return;
  const auto content =
      keeps_content ? std::make_shared<const Bytes>(fact.bytes.begin(), fact.bytes.end()) : nullptr;
  const bool is_idempotent = header->has_producer();
  const auto first = end();
  const auto store = [&](const kafka::wire::RecordView& record) {
    const auto delta = record.offset_delta;
    const auto offset = fact.base_offset.value() + delta;
    const auto replaces = std::exchange(slot_of(offset), end());
    has_reused_offsets = has_reused_offsets || replaces != no_record;
    auto& stored = records_.emplace_back(StoredRecord{
        .offset = offset,
        .key = kafka::client::digest_of_view(record.key),
        .value = kafka::client::digest_of_view(record.value),
        // The broker's clock differs between two copies of one send.
        .timestamp = header->timestamp_type == kafka::wire::TimestampType::create_time
                         ? record.timestamp
                         : 0,
        .producer =
            is_idempotent ? fact.producer_id.value() * 0x10000 + fact.producer_epoch.value() : -1,
        .replaces = replaces,
        .fact = event.id,
        .at = event.at,
        .sent = event.at,
        .sequence = is_idempotent ? kafka::wire::sequence_after(fact.base_sequence, delta) : -1,
        .epoch = fact.epoch.value(),
        .crc = fact.digest,
        .batch = content});
    // With acks=0 the producer reports success before the broker has the record.
    if (const auto early = unstored.find({stored.key, stored.value}); early != unstored.end()) {
      mark_acknowledged(stored, early->second.acks);
      stored.sent = early->second.sent;
      unstored.erase(early);
    }
  };
  // The broker has validated the batch.
  (void)kafka::wire::for_each_record({*header, fact.bytes}, std::cref(store));
  if (end() > first) records_.back().ends_batch = true;
}

void PartitionRecords::acknowledge(const kafka::client::RecordAcknowledged& fact,
                                   const sim::TraceEvent& event, Instant sent) {
  ++acknowledged;
  const auto is_it = [&](RecordNumber number) {
    const auto& record = (*this)[number];
    return !record.is_acknowledged && record.key == fact.key_digest &&
           record.value == fact.value_digest;
  };
  auto number = find(fact.offset.value(), is_it);
  if (number == no_record) {
    // The answer has no offset. Under acks=0 the record is mostly still to come.
    constexpr RecordNumber lately = 64;  // chosen: a few batches
    const auto first = fact.acks == 0 ? std::max(begin(), end() - lately) : begin();
    for (auto each = end() - 1; each >= first && number == no_record; --each) {
      if (is_it(each)) number = each;
    }
  }
  last_acknowledged = number;
  if (number == no_record) {
    unstored.emplace(std::pair(fact.key_digest, fact.value_digest),
                     UnstoredSend{fact.acks, event.id, event.at, sent});
    return;
  }
  auto& record = (*this)[number];
  mark_acknowledged(record, fact.acks);
  record.session = fact.session;
  record.send = fact.send;
  record.sent = sent;
}

void PartitionRecords::acknowledge_batch(std::int64_t offset, std::int16_t acks) {
  auto number = find(offset, [this](RecordNumber each) { return !(*this)[each].is_acknowledged; });
  // A repeated answer to an idempotent producer must not reach back to a truncated record.
  if (number == no_record || ((*this)[number].producer >= 0 && number != latest_at(offset))) return;
  if ((*this)[number].producer >= 0) acknowledge_predecessors(number, acks);
  for (; number < end(); ++number) {
    auto& record = (*this)[number];
    if (!record.is_acknowledged) ++acknowledged;
    mark_acknowledged(record, acks);
    if (record.ends_batch) return;
  }
}

// librdkafka reports batches that had timed out as delivered once a later sequence number is
// acknowledged, and does not send them again.
void PartitionRecords::acknowledge_predecessors(RecordNumber number, std::int16_t acks) {
  const auto producer = (*this)[number].producer;
  auto& first = answered_below_.try_emplace(producer, begin()).first->second;
  for (first = std::max(first, begin()); first < number; ++first) {
    auto& record = (*this)[first];
    if (record.producer != producer || record.is_acknowledged || latest_at(record.offset) != first)
      continue;
    if (record.offset >= (*this)[number].offset) continue;  // of a former leader, and truncated
    // A deposed leader may append after its successor has filled that offset.
    if (find(record.offset, [&](auto each) { return (*this)[each].epoch > record.epoch; }) !=
        no_record)
      continue;
    ++acknowledged;
    mark_acknowledged(record, acks);
  }
}

void PartitionRecords::commit_below(std::int64_t offset) {
  for (auto& number = first_uncommitted_ = std::max(first_uncommitted_, begin()); number < end();
       ++number) {
    auto& record = (*this)[number];
    if (record.epoch != epoch.value()) continue;  // of a deposed leader
    if (record.offset >= offset) return;
    record.was_committed = true;
  }
}

void PartitionRecords::begin_term(kafka::BrokerId new_leader, kafka::LeaderEpoch new_epoch,
                                  Instant now) {
  leader = new_leader;
  epoch = new_epoch;
  is_led = true;
  led_since = now;
  first_uncommitted_ = end();
}

void PartitionRecords::retire(RecordNumber number) {
  for (; retired_ < number; ++retired_) {
    if (records_.front().is_acknowledged) ++retired_acknowledged;
    records_.pop_front();
  }
  for (; !latest_.empty() && latest_.front() < retired_; ++first_offset_) latest_.pop_front();
}

RecordNumber PartitionRecords::latest_at(std::int64_t offset) const {
  const auto at = offset - first_offset_;
  if (at < 0 || at >= std::ssize(latest_)) return no_record;
  const auto number = latest_[static_cast<std::size_t>(at)];
  return number >= retired_ ? number : no_record;
}

void PartitionRecords::mark_acknowledged(StoredRecord& record, std::int16_t acks) const {
  record.is_acknowledged = true;
  record.acks = acks;
  record.in_sync = in_sync;
}

RecordNumber& PartitionRecords::slot_of(std::int64_t offset) {
  if (latest_.empty()) first_offset_ = offset;
  for (; offset < first_offset_; --first_offset_) latest_.push_front(no_record);
  const auto at = static_cast<std::size_t>(offset - first_offset_);
  if (at >= latest_.size()) latest_.resize(at + 1, no_record);
  return latest_[at];
}

}  // namespace logquake::scenario::ledger
