#include "scenarios/kafka/ledger/record_fates.h"

#include <algorithm>
#include <tuple>

#include "models/protocol/wire/record_batch.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "sim/disk/disk.h"
#include "sim/node.h"
#include "sim/simulation.h"

namespace logquake::scenario::ledger {
namespace {

/// False if the segment is damaged or torn, or `visit` returns false. Reads it in pieces, because
/// it can have a gigabyte.
template <class Visit>
bool visit_stored_batches(const sim::File& file, const Visit& visit) {
  std::int64_t piece = 4 << 20;
  for (std::int64_t at = 0;;) {
    const auto bytes = file.read(at, piece);
    if (!bytes) return false;
    const bool is_last = at + piece >= file.size();
    const auto split = kafka::wire::split(*bytes);
    if (!split || (is_last && split->leftover > 0)) return false;
    if (!std::ranges::all_of(split->batches, visit)) return false;
    if (is_last) return true;
    at += piece - static_cast<std::int64_t>(split->leftover);
    if (split->batches.empty()) piece *= 2;
  }
}

}  // namespace

RecordFates::RecordFates(const PartitionRecords& records, RecordNumber end,
                         const CleanHistory& history, sim::Simulation* simulation)
    : records_(&records),
      end_(end),
      history_(&history),
      fates_(index_of(end), records.is_deleted ? Fate::deleted : Fate::lost) {
  if (fates_.empty()) return;
  const auto logs = history.logs().partitions().find(records.name);
  if (!records.is_deleted && logs != history.logs().partitions().end()) {
    find_in_log(simulation, records.leader, Fate::in_log);
    for (const auto& [broker, log] : logs->second.replicas) {
      if (!records.is_led) find_in_log(simulation, broker, Fate::leaderless);
    }
  }
  explain_missing();
  find_retries();
}

void RecordFates::find_in_log(sim::Simulation* simulation, kafka::BrokerId broker, Fate fate) {
  const auto* log = history_->logs().find(records_->name, broker);
  if (log == nullptr || (simulation != nullptr && find_in_files(*simulation, broker, fate))) return;
  // Records that are being retired lie below the log's start: no need to search it.
  if (simulation == nullptr && end_ < records_->end()) return;
  // No disk, or a damaged or torn file that the broker has yet to recover: go by what it appended.
  for (const auto& [base, batch] : log->batches) {
    const auto is_it = [this, epoch = batch.epoch.value()](RecordNumber each) {
      return (*records_)[each].epoch == epoch;
    };
    const auto first = simulation == nullptr ? std::max(base, log->start) : base;
    for (auto offset = first.value(); offset <= batch.last_offset.value(); ++offset)
      found(records_->find(offset, is_it), fate);
  }
}

bool RecordFates::find_in_files(sim::Simulation& simulation, kafka::BrokerId broker, Fate fate) {
  auto* node = simulation.find_node(broker_node(broker));
  if (node == nullptr) return false;
  const auto& records = *records_;
  const auto folder = "/" + records.name + "/";
  // A segment may hold records below the log start offset, which no client can read.
  const auto start = history_->logs().find(records.name, broker)->start.value();
  const auto find_records = [&](const auto& view) {
    const auto& header = view.header;
    const auto is_same = [&](RecordNumber each) { return records[each].crc == header.crc; };
    // A deposed leader may have appended the same batch at overlapping offsets.
    const auto is_of_epoch = [&](RecordNumber each) {
      return is_same(each) && records[each].epoch == header.partition_leader_epoch.value();
    };
    const auto base = header.base_offset.value();
    if (records.find(header.last_offset().value(), is_same) != no_record) {
      for (auto offset = std::max(base, start); offset <= header.last_offset().value(); ++offset) {
        const auto exact = records.find(offset, is_of_epoch);
        found(exact != no_record ? exact : records.find(offset, is_same), fate);
      }
      return true;
    }
    const auto batch = kafka::wire::decode(view.bytes);  // compaction has rewritten it
    if (!batch) return false;
    for (const auto& kept : batch->records) {
      const auto value = kafka::client::digest_of(kept.record.value);
      const auto is_it = [&](RecordNumber each) { return records[each].value == value; };
      if (base + kept.offset_delta >= start)
        found(records.find(base + kept.offset_delta, is_it), fate);
    }
    return true;
  };
  for (const auto& path : node->disk().list("")) {
    const bool is_segment = path.ends_with(".log") || path.ends_with(".log.swap");
    if (!is_segment || path.find(folder) == std::string::npos) continue;
    const auto file = node->disk().open(path, sim::Open::existing);
    if (!file || !visit_stored_batches(*file, find_records)) return false;
  }
  return true;
}

void RecordFates::found(RecordNumber number, Fate fate) {
  if (number != no_record && number < end_ && (*this)[number] == Fate::lost)
    fates_[index_of(number)] = fate;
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
                                 copy.sequence != record.sequence;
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
  // Retention is no loss of the topic's. A group that had not read the record has lost it.
  if (copies == 1) return {};
  if (fate == Fate::leaderless) return pending("the partition has no leader");
  if (fate == Fate::compacted) return why_compacted(number);
  if (fate == Fate::deleted)
    return {Column::removed, excuses::deleted_topic, "the topic was deleted"};
  return why_lost(number);
}

Outcome RecordFates::outcome(const UnstoredSend& send, Instant now) const {
  if (records_->is_deleted || (records_->follows_deleted && send.acks != 0))
    return {Column::removed, excuses::deleted_topic, "the topic was deleted"};
  if (send.acks != 0)
    return {Column::lost, causes::none, "no broker ever appended them", send.fact};
  if (now - send.at < time_in_flight) return pending("they are in flight to the broker");
  return {Column::lost, causes::acks_0,
          "the producer does not wait for acknowledgements, and no broker appended them",
          send.fact};
}

std::optional<Outcome> RecordFates::why_invisible(RecordNumber number) const {
  const auto& record = (*records_)[number];
  if (!record.transaction) return std::nullopt;
  const auto& transaction = *record.transaction;
  const auto* batch =
      history_->transactions().batch_at(records_->name, kafka::Offset(record.offset));
  const bool is_there = batch != nullptr && batch->transaction == record.transaction;
  const bool counts = transaction.was_told_committed || transaction.has_committed_batch;
  if (is_there ? batch->visibility == TransactionLog::Visibility::committed : counts)
    return std::nullopt;
  if (is_there && batch->visibility == TransactionLog::Visibility::open)
    return pending("their transaction is still open");
  if (!counts)
    return Outcome{Column::removed, causes::aborted_transaction, "their transaction was aborted"};
  const auto grant = history_->grant_for(transaction);
  return Outcome{Column::lost, entry_of(grant),
                 "they were aborted, although their transaction was committed", record.fact};
}

Outcome RecordFates::why_lost(RecordNumber number) const {
  const auto& record = (*records_)[number];
  const auto lost = [&](AllowedBy allowed_by, std::string why) {
    return Outcome{Column::lost, std::move(allowed_by), std::move(why), record.fact};
  };
  const kafka::Offset offset(record.offset);
  const auto* excuse = history_->excuse(records_->name, offset, kafka::LeaderEpoch(record.epoch));
  if (excuse == nullptr) excuse = history_->excuse_of_hole(records_->name, offset, offset + 1);
  if (excuse != nullptr && excuse->entry == &excuses::unclean_election)
    return lost(excuses::unclean_election, excuse->why);
  // acks=all would have acknowledged a committed record too, so there `acks` is not the cause.
  const bool is_superseded = !records_->is_led || record.epoch < records_->epoch.value() ||
                             record.at <= records_->led_since;
  if (record.is_acknowledged && record.acks != -1 && !record.was_committed &&
      (excuse != nullptr || is_superseded)) {
    return lost(record.acks == 0 ? causes::acks_0 : excuses::acks_1,
                excuse != nullptr ? excuse->why : "the leader changed before a follower had them");
  }
  if (excuse == nullptr) return lost(causes::none, "they are missing from the leader's log");
  if (records_->replicas == 1) return lost(causes::single_replica, excuse->why);
  if (records_->survives_power_loss && record.was_committed && record.in_sync > 1 &&
      excuse->entry == &excuses::unsynced_power_loss)
    return lost(causes::none, "an eligible leader replica lacked them: " + excuse->why);
  if (record.in_sync == 1) return lost(causes::one_in_sync, excuse->why);
  return lost(excuse->entry == &excuses::missed_leader ? causes::missed_election
                                                       : excuses::unsynced_power_loss,
              excuse->why);
}

Outcome RecordFates::why_stored_twice(RecordNumber number) const {
  const auto& record = (*records_)[number];
  const auto& copy = (*records_)[retries_of(number).front()];
  if (record.producer < 0) {
    return {Column::duplicated, excuses::retry_without_idempotence,
            "the producer got no acknowledgement and sent them again; both copies are stored",
            copy.fact};
  }
  if (record.producer != copy.producer) {
    const bool has_same_id = record.producer / 0x10000 == copy.producer / 0x10000;
    if (has_same_id && record.session != 0 && !record.transaction && !records_->has_sequence_gap)
      return {Column::duplicated, causes::none,
              "the producer raised its epoch although no batch had failed", copy.fact};
    return {Column::duplicated, causes::new_producer_epoch,
            "they were sent again under another producer id or epoch, which idempotence does not "
            "cover",
            copy.fact};
  }
  // A broker loses a producer's state only with its batches, or after a long time without any.
  const bool may_be_forgotten = copy.has_expired || copy.was_compacted ||
                                history_->excuse(records_->name) != nullptr ||
                                std::chrono::abs(record.at - copy.at) >= records_->producer_expiry;
  if (!may_be_forgotten)
    return {Column::duplicated, causes::none,
            "the broker stored an idempotent producer's retry again", copy.fact};
  return {Column::duplicated, causes::expired_producer,
          "the broker no longer had the producer's state when the retry arrived", copy.fact};
}

Outcome RecordFates::why_compacted(RecordNumber number) const {
  if (forgotten_keys_.contains((*records_)[number].key))
    return {Column::removed, causes::expired_tombstone,
            "compaction removed them, and then their tombstones after delete.retention.ms"};
  return {Column::removed, causes::compaction,
          "compaction removed them because their keys have newer values"};
}

std::optional<std::int64_t> RecordFates::log_end() const {
  const auto* log = history_->logs().find(records_->name, records_->leader);
  return log == nullptr || !records_->is_led ? std::nullopt : std::optional(log->end.value());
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
      const bool is_idempotent = record.producer >= 0;
      add_cause(flow, flow_cause(report::Harm::reordering,
                                 !records.has_retries ? causes::none
                                 : is_idempotent      ? causes::retry_without_state
                                                      : excuses::retry_without_idempotence,
                                 "a retried record was stored after a later one with the same key",
                                 {record.fact}));
    }
    last = std::max(last, record.send);
  }
}

}  // namespace logquake::scenario::ledger
