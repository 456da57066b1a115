// Why a reader skipped a record, or processed it again.
#include <algorithm>

#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/ledger/topic_reader.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

Phrase TopicReader::objection_to(const PartitionRecords& records, const Progress& progress,
                                 const Jump& jump) const {
  const auto& brokers = topics_->brokers();
  if (!brokers.sees_inside()) return {};
  // A member that a coordinator forgot in a loss can stay a zombie for any length of time.
  if (const auto since = progress.owners.shared_since();
      since && !may_have_lost_group_state(*since))
    return Phrase("two members of the group had the partition at once");
  if (has_forgotten_epoch_)
    return Phrase("a new coordinator had forgotten the epochs of the group's members");
  if (has_stale_commit_)
    return Phrase("the coordinator accepted a commit from an earlier generation");
  if (jump.is_reset() && jump.follows_expiry && progress.has_expired_early)
    return Phrase(
        "the group's committed offset expired before offsets.retention.minutes had passed");
  if (jump.abandoned && jump.abandoned->was_valid(records, options_.group, brokers))
    return Phrase::translatable(needless_reset);
  return {};
}

bool TopicReader::may_have_lost_group_state(sim::EventId since) const {
  AppendTime written;
  written.fact = since;
  return topics_->brokers().loss_of_offsets(options_.group, written).has_value();
}

// From outside, elections are seen late, and the log start offset only in the final read.
Phrase TopicReader::final_objection_to(const PartitionRecords& records, const Jump& jump) const {
  const auto& brokers = topics_->brokers();
  const bool is_needless = !brokers.sees_inside() && jump.abandoned &&
                           jump.abandoned->was_valid(records, options_.group, brokers);
  return is_needless ? Phrase::translatable(needless_reset) : jump.objection;
}

// Nothing if the member that now resets its position is not known to have had an offset.
std::optional<AbandonedOffset> TopicReader::abandoned_offset(const PartitionRecords& records,
                                                             const Progress& progress) const {
  const auto node = topics_->node();
  if (progress.positioned.contains(node)) {
    const auto own =
        std::ranges::find(progress.jumps.rbegin(), progress.jumps.rend(), node, &Jump::node);
    if (own->last_fetched >= records.begin()) {
      const auto& last = records[own->last_fetched];
      return AbandonedOffset{last.offset + 1, AppendTime(last)};
    }
    // No fetch has confirmed the position, and an administrator may commit any offset.
    if (was_reset_) return std::nullopt;
    return AbandonedOffset{own->to, AppendTime()};
  }
  const auto committed = progress.inherited.at(node);
  // A real coordinator does not report an expiry, but none is due before the retention time.
  const bool may_have_expired =
      !topics_->brokers().sees_inside() &&
      topics_->now() - progress.first_commit >= topics_->offsets_retention();
  // A member may keep its position through a rebalance, and a Streams task is never `positioned`.
  const bool may_have_fetched =
      std::ranges::find(progress.jumps, node, &Jump::node) != progress.jumps.end();
  if (progress.acknowledged == 0 || committed == 0 || may_have_expired ||
      (may_have_fetched && was_reset_))
    return std::nullopt;
  return AbandonedOffset{committed, may_have_fetched ? std::optional(AppendTime()) : std::nullopt,
                         first_reached(records, committed)};
}

// Retention takes a record from a group only by making it reset its position.
bool TopicReader::was_passed_before_expiry(const PartitionRecords& records,
                                           RecordNumber number) const {
  for (const auto& jump : partitions_.at(records.id).jumps) {
    if (jump.is_reset() && jump.to > records[number].offset)
      return !final_objection_to(records, jump).empty();
  }
  return seen(records, number).is_fetched;
}

Outcome TopicReader::why_unprocessed(const RecordFates& fates, RecordNumber number,
                                     bool has_settled) const {
  const auto& records = fates.records();
  const auto& record = records[number];
  const bool is_fetched = seen(records, number).is_fetched;
  if (is_fetched && !has_settled) return pending(Phrase("they are being processed"));
  if (fates[number] == Fate::compacted) return why_compacted(fates, number);
  if (fates[number] == Fate::deleted)
    return {Column::lost, excuses::deleted_topic,
            Phrase("the topic was deleted before they were read")};
  const auto progress = partitions_.find(records.id);
  const bool is_passed = progress != partitions_.end() && record.offset < progress->second.position;
  const auto holds_it = [&record](const auto& transaction) {
    return std::ranges::binary_search(transaction.second, record.offset);
  };
  if (is_passed && !topics_->brokers().sees_inside() &&
      std::ranges::any_of(progress->second.committing, holds_it))
    return pending(Phrase("the result of their transaction has not been read back"));
  if (const auto end = fates.log_end(); is_passed && end && progress->second.position > *end &&
                                        fates[number] == Fate::in_log && !is_fetched)
    return pending(
        Phrase("the group is beyond the end of the truncated log, and has yet to rewind"));
  auto passed =
      is_passed ? why_passed_over(fates, number) : pending(Phrase("they have not been read yet"));
  if (is_passed && passed.allowed_by.empty() && record.replaces != no_record &&
      fates[number] == Fate::in_log && progress->second.last_read < record.at)
    return pending(Phrase("the log was truncated, and the group has not read the partition since"));
  if (fates[number] != Fate::expired ||
      (is_passed && (!passed.allowed_by.empty() || was_passed_before_expiry(records, number))))
    return passed;
  return {Column::lost, causes::expired_record,
          Phrase("retention deleted them before they were read"), record.fact};
}

Outcome TopicReader::why_compacted(const RecordFates& fates, RecordNumber number) const {
  const auto& record = fates.records()[number];
  if (aggregate.empty() || record.value == 0) return fates.why_compacted(number);
  return {Column::lost, causes::compaction,
          Phrase("compaction removed them before {} had added them up", aggregate), record.fact};
}

bool TopicReader::may_be_compacted_unseen(const PartitionRecords& records,
                                          RecordNumber number) const {
  if (records.unseen_compaction_since == Instant::max() || seen(records, number).is_fetched)
    return false;
  // The next record that it fetched shows when it passed this one.
  auto next = number + 1;
  while (next < records.end() && !seen(records, next).is_fetched) ++next;
  if (next < records.end() && finished_at(records, next) < records.unseen_compaction_since)
    return false;

  bool is_removable = records[number].value == 0;  // a tombstone
  for (auto newer = number + 1; newer < records.end() && !is_removable; ++newer)
    is_removable = records[newer].key == records[number].key;
  return is_removable;
}

Outcome TopicReader::why_passed_over(const RecordFates& fates, RecordNumber number) const {
  const auto& records = fates.records();
  const auto& record = records[number];
  for (const auto& jump : partitions_.at(records.id).jumps) {
    if (record.offset < jump.from || record.offset >= jump.to) continue;
    if (const auto objection = final_objection_to(records, jump); !objection.empty())
      return {Column::lost, causes::none, objection, jump.fact};
    // Where retention came first, the reset only follows it.
    if (jump.why == "latest" && fates[number] != Fate::expired) {
      return {Column::lost, excuses::begins_at_latest,
              Phrase("the group had no committed offset and started at the end of the log"),
              jump.fact};
    }
    if (jump.why == "by_duration" && fates[number] != Fate::expired) {
      return {Column::lost, excuses::begins_by_duration,
              Phrase("the group had no committed offset and started after them, because they were "
                     "too old"),
              jump.fact};
    }
  }
  if (seen(records, number).is_fetched && !options_.commits_early.empty()) {
    return {Column::lost, options_.commits_early,
            Phrase("their offsets were committed before they were processed"), record.fact};
  }
  // The replica that it fetched from had compacted them; the present leader has not.
  if (record.was_compacted || may_be_compacted_unseen(records, number))
    return why_compacted(fates, number);
  // A consumer detects a truncation by leader epochs. It cannot if the leader kept its epoch, or if it
  // has its position from a commit or a seek, which may have no epoch.
  const auto is_blind = [&record](const Jump& jump) {
    return jump.to > record.offset && jump.why != "truncation";
  };
  // If the lost log had a transaction marker here, the fetched record before it stands in for it.
  const bool replaces_marker =
      record.replaces == no_record && record.offset > 0 && topics_->brokers().has_transactions();
  for (auto old = replaces_marker ? records.latest_at(record.offset - 1) : record.replaces;
       old >= records.begin(); old = records[old].replaces) {
    if (replaces_marker &&
        (old > number || fates[old] != Fate::lost || !seen(records, old).is_fetched))
      continue;
    const bool is_undetectable = records[old].epoch >= record.epoch ||
                                 !topics_->brokers().sees_inside() ||
                                 topics_->history().tear(records.name).excuse ||
                                 std::ranges::any_of(partitions_.at(records.id).jumps, is_blind);
    auto lost = fates.why_lost(old);
    if (is_undetectable && !lost.allowed_by.empty()) {
      return {Column::lost, std::move(lost.allowed_by),
              Phrase("the log was truncated, and the group was already past their offsets"),
              record.fact};
    }
  }
  // After two unclean elections the record of an older epoch may be back. A consumer that has read
  // its replacement rewinds only to where the older epoch ends.
  const bool has_rewound = std::ranges::any_of(
      partitions_.at(records.id).jumps,
      [&](const Jump& jump) { return jump.why == "truncation" && jump.to > record.offset; });
  for (auto other = records.latest_at(record.offset); has_rewound && other > number;
       other = records[other].replaces) {
    if (!seen(records, other).is_fetched || fates[other] != Fate::lost) continue;
    if (auto lost = fates.why_lost(other); !lost.allowed_by.empty()) {
      return {Column::lost, std::move(lost.allowed_by),
              Phrase("the log was truncated, and the group was already past their offsets"),
              record.fact};
    }
  }
  // The lost log may have had a transaction marker at that offset.
  const auto loss = topics_->brokers().loss_in(records.name, record.offset);
  if (loss && loss->entry != nullptr && topics_->brokers().has_transactions() &&
      std::ranges::any_of(partitions_.at(records.id).jumps, is_blind)) {
    return {Column::lost, *loss->entry,
            Phrase("the log was truncated, and the group was already past their offsets"),
            record.fact};
  }
  const auto resets_past_it = [&record](const Jump& jump) {
    return jump.is_reset() && jump.from <= record.offset && record.offset < jump.to;
  };
  const bool has_expired_first =
      fates[number] == Fate::expired &&
      std::ranges::any_of(partitions_.at(records.id).jumps, resets_past_it);
  if (records.follows_deleted && !has_expired_first) {
    return {Column::lost, excuses::deleted_topic,
            Phrase("the group kept its position from the deleted topic of the same name"),
            record.fact};
  }
  const auto was_moved_over_it = [&record](const Jump& jump) {
    return jump.moved_from && *jump.moved_from <= record.offset && record.offset < jump.to;
  };
  if (std::ranges::any_of(partitions_.at(records.id).jumps, was_moved_over_it))
    return {Column::removed, causes::moved_offsets,
            Phrase("an administrator moved the group past them")};
  return {Column::lost, causes::none,
          Phrase("the group moved past their offsets without processing them"), record.fact};
}

// A jump covers only the records that its client fetched after it, and that were also fetched after
// an earlier jump. So one rebalance does not excuse the repeats of the rest of the run.
Outcome TopicReader::why_repeated(const PartitionRecords& records, std::int64_t offset,
                                  const Mark& mark) const {
  const auto& progress = partitions_.at(records.id);
  if (progress.owners.was_read_after_revocation())
    return {Column::duplicated, causes::none,
            Phrase("a member went on reading a partition that it had revoked")};
  if (!mark.has_two_jumps || progress.jumps[mark.jump - 1].to > offset)
    return {Column::duplicated, causes::none,
            Phrase("they were processed again although the consumer never rewound")};
  const auto& jump = progress.jumps[mark.jump - 1];
  if (!jump.objection.empty()) return {Column::duplicated, causes::none, jump.objection, jump.fact};
  if (jump.why == "committed" && offset < jump.committed)
    return why_resumed_early(records, offset, jump);
  if (offset < jump.moved_from.value_or(0))
    return {Column::duplicated, causes::moved_offsets,
            Phrase("an administrator moved the group back"), jump.fact};
  const bool is_before_first_commit =
      (jump.why == "earliest" || jump.why == "by_duration") && !progress.has_committed;
  const bool is_from_commit = jump.why == "committed" || is_before_first_commit;
  if (is_from_commit && offset < progress.timed_out_below) {
    return {
        Column::duplicated, excuses::slow_poll,
        Phrase("a member did not poll again within max.poll.interval.ms, and lost its partitions "
               "before it could commit"),
        jump.fact};
  }
  if (jump.why == "committed" || jump.why == "seek") {
    return {
        Column::duplicated, causes::at_least_once_commits,
        Phrase(
            "after a restart or a rebalance the group read again from its last committed offset"),
        jump.fact};
  }
  if (is_before_first_commit) {
    return {Column::duplicated, causes::at_least_once_commits,
            Phrase("after a restart or a rebalance the group read them again, because it had not "
                   "committed yet"),
            jump.fact};
  }
  if (jump.why == "truncation")
    return {Column::duplicated, causes::rewind_after_truncation,
            Phrase("the consumer rewound after the log was truncated"), jump.fact};
  if (jump.follows_expiry) {
    return {Column::duplicated, excuses::expired_offset,
            Phrase("the group's committed offset expired, so it read them again"), jump.fact};
  }
  return {Column::duplicated,
          jump.why == "latest"        ? excuses::begins_at_latest
          : jump.why == "by_duration" ? excuses::begins_by_duration
                                      : causes::begins_at_earliest,
          Phrase("the group had no valid committed offset, and read them again"), jump.fact};
}

// At-least-once delivery repeats only what comes after the last acknowledged commit.
Outcome TopicReader::why_resumed_early(const PartitionRecords& records, std::int64_t offset,
                                       const Jump& jump) const {
  if (const auto loss =
          topics_->brokers().loss_of_offsets(options_.group, first_reached(records, offset + 1)))
    return {Column::duplicated, causes::lost_offsets,
            Phrase("the group's last commits were lost: {}", loss->why), jump.fact};
  // A commit that got no answer, or a transaction's, takes effect only when a coordinator loads it.
  if (partitions_.at(records.id).unanswered.contains(jump.to) ||
      partitions_.at(records.id).commits_in_transactions || records.follows_deleted)
    return {Column::duplicated, causes::at_least_once_commits,
            Phrase("a late commit set the group's offset back"), jump.fact};
  return {Column::duplicated, causes::none,
          Phrase("the group read them again although it had committed their offsets"), jump.fact};
}

}  // namespace logquake::scenario::ledger
