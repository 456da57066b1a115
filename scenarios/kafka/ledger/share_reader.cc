#include "scenarios/kafka/ledger/share_reader.h"

#include <algorithm>
#include <limits>

#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/share_excuses.h"

namespace logquake::scenario::ledger {
namespace {

namespace settled_by = kafka::settled_by;

RecordNumber record_in_epoch(const PartitionRecords& records, std::int64_t offset,
                             kafka::LeaderEpoch epoch) {
  const auto exact =
      records.find(offset, [&](RecordNumber each) { return records[each].epoch == epoch.value(); });
  return exact != no_record ? exact : records.latest_at(offset);
}

Outcome skipped_by(const std::string& reset, sim::EventId fact) {
  return {Column::lost,
          {causes::share_offset_reset, Phrase("share.auto.offset.reset={}", reset)},
          Phrase("the share group had stored no start offset, and started after them"),
          fact};
}

}  // namespace

const ShareReader::Progress& ShareReader::progress_of(const PartitionRecords& records) const {
  static const Progress none;
  const auto found = partitions_.find(records.id);
  return found == partitions_.end() ? none : found->second;
}

const ShareReader::Mark& ShareReader::mark_of(const PartitionRecords& records,
                                              RecordNumber number) const {
  static const Mark none;
  const auto& marks = progress_of(records).marks;
  const auto found = marks.find(number);
  return found == marks.end() ? none : found->second;
}

void ShareReader::load(const PartitionRecords& records, const kafka::SharePartitionLoaded& fact,
                       sim::EventId id) {
  auto& progress = partitions_[records.id];
  progress.leader = {fact.broker, fact.load};
  progress.loads[progress.leader] = id;
  progress.start = fact.start_offset;
  if (!fact.reset.empty() && fact.reset != "earliest")
    progress.jumps.push_back({fact.start_offset, skipped_by(fact.reset, id)});
}

void ShareReader::move_start(const PartitionRecords& records, const kafka::ShareStartMoved& fact) {
  if (auto& progress = partitions_[records.id]; progress.leader == Load(fact.broker, fact.load))
    progress.start = fact.start_offset;
}

void ShareReader::store(const PartitionRecords& records, const kafka::ShareStateChanged& fact,
                        sim::EventId id) {
  auto& progress = partitions_[records.id];
  progress.home = fact.home;
  progress.last_stored.fact = id;
  if (!fact.is_reset || fact.start_offset == fact.start_offset_before) return;
  progress.last_reset = id;
  progress.jumps.push_back({fact.start_offset,
                            {Column::removed, causes::moved_offsets,
                             Phrase("an administrator moved the group past them"), id}});
}

void ShareReader::acquire(const PartitionRecords& records, const kafka::ShareRecordsAcquired& fact,
                          sim::EventId id) {
  const Load load{fact.broker, fact.load};
  if (fact.delivery_limit > 0) options_.reads_committed = fact.reads_committed;
  for (auto offset = fact.offset; offset <= fact.last_offset; ++offset) {
    const auto number = record_in_epoch(records, offset, fact.batch_epoch);
    if (number == no_record) continue;
    auto& mark = partitions_[records.id].marks[number];
    if (!sees_inside() && mark.seen.add_overtaken(fact.load, fact.delivery_count)) {
      if (!mark.repeat)
        mark.repeat = {Column::duplicated, causes::share_lock_expired,
                       Phrase("their lock expired before they were acknowledged"), id};
      continue;
    }
    // A repeat without a cause stays one.
    if (mark.count > 0 && (!mark.repeat || !mark.repeat->allowed_by.empty())) {
      mark.repeat = why_delivered_again(records, mark, load);
      mark.repeat->fact = id;
    }
    mark.count = fact.delivery_count;
    if (mark.count >= fact.delivery_limit) mark.has_reached_limit = true;
    // From outside, this delivery is all that shows that a settlement was not stored.
    if (!sees_inside() && !mark.is_final) mark.proposed.clear();
    mark.is_final = false;
    mark.ended_by.clear();
    mark.load = load;
    mark.fact = id;
    mark.at = topics_->now();
  }
}

void ShareReader::fetch_nothing(const PartitionRecords& records,
                                const kafka::ShareFetchEmpty& fact) {
  if (const auto number = records.latest_at(fact.offset); number != no_record)
    partitions_[records.id].last_withheld = records[number].fact;
}

std::vector<ShareReader::Mark*> ShareReader::delivered_at(const PartitionRecords& records,
                                                          std::int64_t first, std::int64_t last) {
  auto& marks = partitions_[records.id].marks;
  std::vector<Mark*> found;
  // A client may name any offsets.
  for (auto offset = first; offset <= last && offset - first <= records.end(); ++offset) {
    const auto number =
        records.find(offset, [&marks](RecordNumber each) { return marks.contains(each); });
    if (number != no_record) found.push_back(&marks[number]);
  }
  return found;
}

void ShareReader::begin_settlement(const PartitionRecords& records,
                                   const kafka::ShareSettlementBegan& fact) {
  for (auto* mark : delivered_at(records, fact.offset, fact.last_offset)) mark->proposed = fact.why;
}

void ShareReader::settle(const PartitionRecords& records, const kafka::ShareRecordsSettled& fact,
                         sim::EventId id) {
  auto& first = partitions_[records.id].first_settled;
  first = std::min(first.value_or(fact.offset), fact.offset);
  if (fact.why == settled_by::expiry) last_expiry_ = topics_->now();
  for (auto* mark : delivered_at(records, fact.offset, fact.last_offset)) {
    if (mark->is_final || (!fact.is_final && fact.broker != mark->load.first)) continue;
    // The limit may have been lowered since the delivery.
    if (fact.delivery_limit > 0 && mark->count >= fact.delivery_limit)
      mark->has_reached_limit = true;
    mark->ended_by = fact.why;
    mark->is_final = fact.is_final;
    if (fact.is_final) mark->proposed = fact.why;
    mark->load = {fact.broker, fact.load};
    mark->fact = id;
    mark->at = topics_->now();
  }
}

void ShareReader::process(const PartitionRecords& records, std::int64_t offset,
                          kafka::LeaderEpoch epoch) {
  auto& mark = partitions_[records.id].marks[record_in_epoch(records, offset, epoch)];
  if (++mark.times > 1 && !mark.repeat)
    mark.repeat = {Column::duplicated, causes::none,
                   Phrase("they were processed twice, but delivered once"), mark.fact};
}

void ShareReader::ignore_failure(const PartitionRecords& records, std::int64_t offset,
                                 kafka::LeaderEpoch epoch) {
  partitions_[records.id].marks[record_in_epoch(records, offset, epoch)].was_ignored = true;
}

BrokerView::Loss ShareReader::loss_of_state(const PartitionRecords& records,
                                            AppendTime since) const {
  // From outside, all partitions of an internal topic count alike.
  return topics_->brokers().loss_since(progress_of(records).home.value_or(kafka::TopicPartition{
                                           std::string(kafka::share_state_topic), 0}),
                                       since);
}

Outcome ShareReader::why_delivered_again(const PartitionRecords& records, const Mark& mark,
                                         const Load& load) const {
  const auto again = [](const CauseEntry& cause, Phrase why) {
    return Outcome{Column::duplicated, cause, std::move(why)};
  };
  const auto& progress = progress_of(records);
  if (mark.ended_by == settled_by::expiry)
    return again(causes::share_lock_expired,
                 Phrase("their lock expired before they were acknowledged"));
  if (mark.ended_by == settled_by::close)
    return again(causes::share_redelivery,
                 Phrase("their member lost its share session before it had acknowledged them"));
  if (mark.ended_by == settled_by::release && !mark.is_final)
    return again(causes::share_redelivery, Phrase("a member released them"));
  if (!mark.is_final)
    return again(causes::share_redelivery,
                 sees_inside()
                     ? Phrase("a leader loaded the group's state anew, and locks are not stored")
                     : Phrase("their lock ended before they were acknowledged"));
  // K-INV-100: only a leader that has read the state before the settlement may be unaware of it.
  const bool is_unaware = sees_inside() ? load != mark.load && progress.loads.at(load) < mark.fact
                                        : load.second < mark.load.second;
  if (is_unaware)
    return again(causes::share_redelivery,
                 Phrase("a leader with an earlier state of the group delivered them again"));
  if (progress.last_reset > mark.fact)
    return again(causes::moved_offsets, Phrase("an administrator moved the group back"));
  AppendTime since;
  since.fact = mark.fact;
  since.at = mark.at;
  if (const auto loss = loss_of_state(records, since))
    return again(causes::share_lost_state,
                 Phrase("the share coordinator lost their acknowledgements: {}", loss->why));
  return again(causes::none,
               Phrase("they were delivered again after their acknowledgement had succeeded"));
}

std::optional<Outcome> ShareReader::why_redelivered(const PartitionRecords& records,
                                                    RecordNumber number) const {
  return mark_of(records, number).repeat;
}

ReaderView::Seen ShareReader::seen_of(const PartitionRecords& records, RecordNumber number) const {
  const auto& mark = mark_of(records, number);
  const int times =
      options_.is_workload ? mark.times : final_settlement(records, number) == settled_by::accept;
  if (!mark.repeat || times == 0) return {times};
  // A delivery that nothing explains is a broker's bug, whatever the client does with it.
  return {mark.repeat->allowed_by.empty() ? std::max(times, 2) : times, &*mark.repeat};
}

std::string_view ShareReader::final_settlement(const PartitionRecords& records,
                                               RecordNumber number) const {
  const auto& mark = mark_of(records, number);
  if (mark.is_final) return mark.ended_by;
  if (sees_inside())
    return records[number].offset < progress_of(records).start ? std::string_view(mark.proposed)
                                                               : "";
  constexpr Duration longest_lock = 60s;  // group.share.max.record.lock.duration.ms
  const bool is_unlocked = !mark.ended_by.empty() || topics_->now() - mark.at > longest_lock;
  return mark.proposed.empty() && is_unlocked && mark.count >= options_.delivery_limit
             ? settled_by::release
             : mark.proposed;
}

// A real broker does not tell where the group has started. Its first acknowledgement fixes that (K-SHR-6).
// If it has never got a record, its empty fetches show which ones it has skipped.
bool ShareReader::was_skipped_unseen(const PartitionRecords& records, RecordNumber number) const {
  if (sees_inside() || options_.starts_at_earliest) return false;
  const auto& progress = progress_of(records);
  return progress.first_settled
             ? records[number].offset < *progress.first_settled
             : progress.marks.empty() && records[number].fact <= progress.last_withheld;
}

std::int64_t ShareReader::start_offset(const PartitionRecords& records) const {
  if (sees_inside()) return progress_of(records).start;
  for (auto number = records.begin(); number < records.end(); ++number) {
    const auto& record = records[number];
    const bool is_done =
        !final_settlement(records, number).empty() || was_skipped_unseen(records, number);
    const bool is_visible = !record.transaction || !options_.reads_committed ||
                            record.transaction->was_told_committed ||
                            mark_of(records, number).count > 0;
    if (!is_done && record.is_acknowledged && is_visible &&
        records.latest_at(record.offset) == number)
      return record.offset;
  }
  return std::numeric_limits<std::int64_t>::max();
}

Outcome ShareReader::why_unprocessed(const RecordFates& fates, RecordNumber number,
                                     bool /*has_settled*/) const {
  const auto& records = fates.records();
  const auto& mark = mark_of(records, number);
  const auto lost = [&mark](const CauseEntry& cause, Phrase why) {
    return Outcome{Column::lost, cause, std::move(why), mark.fact};
  };
  const auto settlement = final_settlement(records, number);
  if (settled_by::is_release(settlement))
    return lost(mark.has_reached_limit ? causes::share_delivery_limit : causes::none,
                Phrase("they were archived unprocessed after {} deliveries", mark.count));
  if (settlement == settled_by::reject)
    return lost(causes::share_rejected, Phrase("the application rejected them"));
  if (mark.was_ignored && settlement == settled_by::accept)
    return lost(causes::share_ignored_failure,
                Phrase("their handler failed, and they were accepted all the same"));
  if (fates[number] == Fate::compacted || records[number].was_compacted)
    return fates.why_compacted(number);
  if (fates[number] == Fate::deleted)
    return lost(excuses::deleted_topic, Phrase("the topic was deleted before they were read"));
  if (was_skipped_unseen(records, number)) return skipped_by("latest", records[number].fact);
  const auto& progress = progress_of(records);
  for (const auto& jump : progress.jumps) {
    if (records[number].offset < jump.to && !mark.is_final) return jump.why;
  }
  if (fates[number] == Fate::expired && mark.ended_by != settled_by::accept)
    return {Column::lost, causes::expired_record,
            Phrase("retention deleted them before they were read"), records[number].fact};
  if (records[number].offset < progress.start || mark.is_final)
    return why_passed_over(fates, number);
  return pending(mark.count > 0 ? Phrase("they are being processed")
                                : Phrase("they have not been read yet"));
}

Outcome ShareReader::why_passed_over(const RecordFates& fates, RecordNumber number) const {
  const auto& records = fates.records();
  const auto& record = records[number];
  // The state names records only by their offsets, so it outlasts a truncation of the log.
  const Phrase truncated("the log was truncated, and the group was already past their offsets");
  for (auto old = records.latest_at(record.offset); old >= records.begin();
       old = records[old].replaces) {
    if (old == number || fates[old] != Fate::lost || mark_of(records, old).count == 0) continue;
    if (auto lost = fates.why_lost(old); !lost.allowed_by.empty())
      return {Column::lost, std::move(lost.allowed_by), truncated, record.fact};
  }
  if (const auto loss = topics_->brokers().loss_in(records.name, record.offset);
      loss && loss->entry != nullptr)
    return {Column::lost, *loss->entry, truncated, record.fact};
  return {Column::lost, causes::none,
          Phrase("the group moved past their offsets without processing them"), record.fact};
}

std::vector<std::string> ShareReader::scopes() const {
  return {report::topic_scope(options_.topic), report::group_scope(options_.group)};
}

report::Flow ShareReader::flow(const std::vector<RecordFates>& fates) const {
  report::Flow flow{.kind = options_.is_workload ? report::PipelineStage::consume
                                                 : report::PipelineStage::outside,
                    .from = Phrase("topic {}", options_.topic),
                    .to = Phrase("share group {}", options_.group),
                    .unit = "acknowledged record",
                    .scopes = scopes()};
  for (const auto& each : fates) {
    if (each.records().topic != options_.topic) continue;
    count_reads(flow, each);
    for (const auto& [content, send] : each.records().unstored) {
      ++flow.total;
      count(flow, each.outcome(send, topics_->now()).upstream());
    }
  }
  return flow;
}

}  // namespace logquake::scenario::ledger
