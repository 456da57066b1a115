#include "scenarios/kafka/ledger/record_fates.h"

#include <algorithm>
#include <tuple>

#include "scenarios/kafka/excuses.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {
namespace {

template <class Send>
bool was_in_flight_at(const Send& record, const std::set<Instant>& times) {
  const auto first = times.lower_bound(record.sent);
  return first != times.end() && *first <= record.at;
}

}  // namespace

AllowedBy RecordFates::why_stored_late(RecordNumber number) const {
  const auto& records = *records_;
  const auto& record = records[number];
  // The retry may have gone to the deleted topic of the same name.
  const bool was_retried =
      records.follows_deleted ? records.has_retries : was_in_flight_at(record, records.retries);
  if (!was_retried) return causes::none;
  if (record.producer < 0) return excuses::retry_without_idempotence;
  if (was_in_flight_at(record, records.reused_sequences)) return excuses::reused_sequence;
  // A broker takes any sequence number in a new epoch, or after it has lost the producer's state.
  const bool may_overtake =
      was_in_flight_at(record, records.sequence_gaps) || records.follows_deleted ||
      record.at - record.sent >= records.producer_expiry || brokers_->loss_in(records.name, {});
  return may_overtake ? causes::retry_without_state : causes::none;
}

RecordFates::RecordFates(const PartitionRecords& records, RecordNumber end,
                         const BrokerView& brokers, sim::Simulation* simulation)
    : records_(&records),
      end_(end),
      brokers_(&brokers),
      fates_(index_of(end), records.is_deleted ? Fate::deleted : Fate::lost) {
  if (fates_.empty()) return;
  if (!records.is_deleted) brokers.locate(records, fates_, simulation);
  explain_missing();
  find_retries();
}

void RecordFates::await_leader() {
  const auto& records = *records_;
  if (records.is_led || records.replicas < 2) return;
  for (auto number = end_; number-- > records.begin() && records[number].at > records.led_since;) {
    if ((*this)[number] == Fate::lost && records[number].epoch == records.epoch.value())
      fates_[index_of(number)] = Fate::leaderless;
  }
}

// A cleaner's report is not enough: only a tombstone, or a record whose key was written again, may
// be compacted away.
void RecordFates::explain_missing() {
  const auto& records = *records_;
  std::map<std::int64_t, RecordNumber> newest;  // by key
  for (auto number = records.begin(); number < end_; ++number) {
    const auto& record = records[number];
    if ((*this)[number] != Fate::lost) continue;
    if (record.was_compacted && newest.empty()) {
      for (auto each = records.begin(); each < records.end(); ++each)
        newest[records[each].key] = each;
    }
    if (record.was_compacted && (record.value == 0 || newest[record.key] > number)) {
      fates_[index_of(number)] = Fate::compacted;
      if (newest[record.key] == number) forgotten_keys_.insert(record.key);
    } else if (record.has_expired) {
      fates_[index_of(number)] = Fate::expired;
    }
  }
}

// A retry has the key, the value and the timestamp of the send that it repeats.
void RecordFates::find_retries() {
  const auto& records = *records_;
  const auto content = [](const StoredRecord& record) {
    return std::tuple(record.key, record.value, record.timestamp);
  };
  std::multimap<std::tuple<std::int64_t, std::int64_t, std::int64_t>, RecordNumber> unanswered;
  for (auto number = records.begin(); number < end_; ++number) {
    if (!records[number].is_acknowledged) unanswered.emplace(content(records[number]), number);
  }
  for (auto number = records.begin(); number < end_ && !unanswered.empty(); ++number) {
    const auto& record = records[number];
    if (!record.is_acknowledged) continue;
    auto [each, last] = unanswered.equal_range(content(record));
    // Equal sends of one batch have a copy each: take one copy of each batch.
    for (sim::EventId taken; each != last;) {
      const auto& copy = records[each->second];
      const bool is_other_send = record.producer >= 0 && copy.producer == record.producer &&
                                 copy.sequence != record.sequence &&
                                 !was_in_flight_at(record, records.reused_sequences);
      if (is_other_send || copy.transaction != record.transaction || copy.fact == taken) {
        ++each;
        continue;
      }
      taken = copy.fact;
      retries_[number].push_back(each->second);
      each = unanswered.erase(each);
    }
  }
}

const std::vector<RecordNumber>& RecordFates::retries_of(RecordNumber number) const {
  const auto copies = retries_.find(number);
  return copies == retries_.end() ? none_ : copies->second;
}

Outcome RecordFates::outcome(RecordNumber number) const {
  if (auto invisible = why_invisible(number)) return std::move(*invisible);
  // On modelled brokers transactions-are-atomic reports this.
  if (const auto& own = (*records_)[number].transaction;
      own && own->session != 0 && !own->asked_to_commit && !brokers_->sees_inside())
    return {Column::duplicated, entry_of(brokers_->why_torn(*own)),
            Phrase("they are committed, although their producer never asked for it"),
            (*records_)[number].fact};
  auto fate = (*this)[number];
  const auto is_stored = [](Fate each) { return each == Fate::in_log || each == Fate::expired; };
  int copies = is_stored(fate) ? 1 : 0;
  int compacted = fate == Fate::compacted ? 1 : 0;
  for (const auto retry : retries_of(number)) {
    copies += is_stored((*this)[retry]) ? 1 : 0;
    compacted += (*this)[retry] == Fate::compacted ? 1 : 0;
    if (fate == Fate::lost) fate = (*this)[retry];
  }
  // Each replica compacts by itself, so the next leader may still have both copies.
  if (copies + ((*records_)[number].producer < 0 ? compacted : 0) > 1)
    return why_stored_twice(number);
  if (const auto& record = (*records_)[number]; fate == Fate::expired && record.has_expired_early)
    return {Column::lost, causes::old_timestamps, records_->early_expiry, record.fact};
  // Otherwise retention is no loss of the topic's. A group that had not read the record has lost it.
  if (copies == 1) return {};
  if (fate == Fate::leaderless) return brokers_->why_unreadable(*records_, (*records_)[number]);
  if (fate == Fate::compacted) return why_compacted(number);
  if (fate == Fate::deleted)
    return {Column::removed, excuses::deleted_topic, Phrase("the topic was deleted")};
  return why_lost(number);
}

Outcome RecordFates::outcome(const UnstoredSend& send, Instant now) const {
  if (records_->is_deleted || (records_->follows_deleted && send.acks != 0))
    return {Column::removed, excuses::deleted_topic, Phrase("the topic was deleted")};
  if (send.acks != 0 && was_in_flight_at(send, records_->reused_sequences))
    return {Column::lost, excuses::reused_sequence,
            Phrase("they had the sequence number of a stored record, so the broker took them for "
                   "its retry"),
            send.fact};
  if (send.acks != 0)
    return {Column::lost, causes::none, Phrase("no broker ever appended them"), send.fact};
  return brokers_->why_unstored(*records_, send, now);
}

std::optional<Outcome> RecordFates::why_invisible(RecordNumber number) const {
  const auto& record = (*records_)[number];
  if (!record.transaction) return std::nullopt;
  const auto& transaction = *record.transaction;
  const auto seen = brokers_->visibility(*records_, record);
  const bool counts = transaction.was_told_committed || transaction.has_committed_batch;
  if (seen ? seen == TransactionLog::Visibility::committed : counts) return std::nullopt;
  if (seen == TransactionLog::Visibility::open)
    return pending(Phrase("their transaction is still open"));
  if (!counts)
    return Outcome{Column::removed, causes::aborted_transaction,
                   Phrase("their transaction was aborted")};
  const auto grant = brokers_->why_torn(transaction);
  return Outcome{Column::lost, entry_of(grant),
                 Phrase("they were aborted, although their transaction was committed"),
                 record.fact};
}

Outcome RecordFates::why_stored_twice(RecordNumber number) const {
  const auto& record = (*records_)[number];
  const auto& copy = (*records_)[retries_of(number).front()];
  if (record.producer < 0) {
    return {
        Column::duplicated, excuses::retry_without_idempotence,
        Phrase("the producer got no acknowledgement and sent them again; both copies are stored"),
        copy.fact};
  }
  if (record.producer == copy.producer && record.sequence != copy.sequence)
    return {Column::duplicated, excuses::reused_sequence,
            Phrase("the producer sent them again under another sequence number"), copy.fact};
  if (record.producer != copy.producer) {
    const bool has_same_id = record.producer / 0x10000 == copy.producer / 0x10000;
    if (has_same_id && record.session != 0 && !record.transaction &&
        !was_in_flight_at(record, records_->sequence_gaps))
      return {Column::duplicated, causes::none,
              Phrase("the producer raised its epoch although no batch had failed"), copy.fact};
    return {
        Column::duplicated, causes::new_producer_epoch,
        Phrase(
            "they were sent again under another producer id or epoch, which idempotence does not "
            "cover"),
        copy.fact};
  }
  // A broker loses a producer's state only with its batches, or after a long time without any.
  const bool may_be_forgotten =
      copy.has_expired || copy.was_compacted ||
      brokers_->loss_since(records_->name, AppendTime(copy.at < record.at ? copy : record)) ||
      std::chrono::abs(record.at - copy.at) >= records_->producer_expiry;
  if (!may_be_forgotten)
    return {Column::duplicated, causes::none,
            Phrase("the broker stored an idempotent producer's retry again"), copy.fact};
  return {Column::duplicated, causes::expired_producer,
          Phrase("the broker no longer had the producer's state when the retry arrived"),
          copy.fact};
}

Outcome RecordFates::why_compacted(RecordNumber number) const {
  if (forgotten_keys_.contains((*records_)[number].key))
    return {Column::removed, causes::expired_tombstone,
            Phrase("compaction removed them, and then their tombstones after delete.retention.ms")};
  return {Column::removed, causes::compaction,
          Phrase("compaction removed them because their keys have newer values")};
}

void count_produced(report::Flow& flow, const RecordFates& fates) {
  const auto& records = fates.records();
  std::map<std::pair<std::int64_t, std::int64_t>, std::int64_t> last_send;  // by session and key
  for (auto number = records.begin(); number < fates.end(); ++number) {
    const auto& record = records[number];
    if (!record.is_acknowledged) continue;
    const auto outcome = fates.outcome(number);
    count(flow, outcome);
    if (record.session == 0 || record.key == 0 || fates[number] != Fate::in_log) continue;
    auto& last = last_send[{record.session, record.key}];
    // The first copy of a record that is stored twice may have been in order.
    if (record.send < last && outcome.column == Column::delivered) {
      add_cause(flow, flow_cause(
                          report::Harm::reordering, fates.why_stored_late(number),
                          Phrase("a retried record was stored after a later one with the same key"),
                          {record.fact}));
    }
    last = std::max(last, record.send);
  }
}

}  // namespace logquake::scenario::ledger
