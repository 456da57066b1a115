#include "scenarios/kafka/ledger/topic_reader.h"

#include <algorithm>

#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/ledger/processing_order.h"
#include "sim/base/hot.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

TopicReader::TopicReader(Options options, const Topics& topics)
    : options_(std::move(options)),
      topics_(&topics),
      retired_{
          .kind = options_.kind,
          .from = Phrase("topic {}", options_.topic),
          .to = options_.to,
          .unit = "acknowledged record",
          .scopes = {report::topic_scope(options_.topic), report::group_scope(options_.group)}} {
  for (const auto& records : topics.partitions()) {
    if (records.topic == options_.topic) before_ += records.retired_acknowledged;
  }
}

LOGQUAKE_HOT void TopicReader::fetch(const PartitionRecords& records,
                                     const kafka::client::RecordDelivered& fact) {
  const auto offset = fact.offset.value();
  const auto has_content = [&](RecordNumber each) {
    return records[each].value == fact.value_digest && records[each].key == fact.key_digest;
  };
  auto number = records.find(offset, [&](RecordNumber each) {
    return has_content(each) && records[each].epoch == fact.leader_epoch.value();
  });
  if (number == no_record) number = records.find(offset, has_content);
  if (number == no_record) return;
  // Later facts name only the offset, and mean the record that was fetched last.
  for (auto other = records.latest_at(offset); other > number; other = records[other].replaces)
    mark_of(records, other).is_fetched = false;
  auto& mark = mark_of(records, number);
  mark.is_fetched_again = std::exchange(mark.is_fetched, true);
  auto& progress = progress_of(records);
  progress.fetched[topics_->node()] = offset + 1;
  progress.last_read = topics_->now();
  progress.owners.fetch(topics_->node(), fact.client);
  auto jump = static_cast<std::uint32_t>(progress.jumps.size());
  while (jump > 1 && (progress.jumps[jump - 1].node != topics_->node() ||
                      progress.jumps[jump - 1].client != fact.client))
    --jump;
  if (jump > 0) {
    progress.jumps[jump - 1].last_fetched = number;
    if (progress.jumps[jump - 1].moved_from == progress.moved_from) progress.moved_from.reset();
  }
  mark.has_two_jumps |= mark.jump != 0 && mark.jump != jump;
  mark.jump = std::max(mark.jump, jump);
}

void TopicReader::set_position(const PartitionRecords& records,
                               const kafka::client::PositionSet& fact, sim::EventId id) {
  auto& progress = progress_of(records);
  // A new member without a committed offset skips all that is unprocessed, wherever its
  // predecessor was.
  const auto from = fact.is_late_start() ? 0 : progress.position;
  Jump jump{from,
            fact.offset.value(),
            fact.why,
            id,
            progress.inherited[topics_->node()],
            {},
            std::exchange(progress.has_expired, false),
            topics_->node(),
            fact.client};
  if (jump.is_reset() && progress.out_of_range.extract(fact.client).empty())
    jump.abandoned = abandoned_offset(records, progress);
  if (fact.why == "committed" || fact.why == "seek") jump.moved_from = progress.moved_from;
  jump.objection = objection_to(records, progress, jump);
  progress.jumps.push_back(std::move(jump));
  progress.owners.seek({topics_->node(), fact.client});
  // A Streams task that starts again within its assignment resets its position itself.
  if (options_.kind != report::PipelineStage::stream) progress.positioned.insert(topics_->node());
  progress.position = fact.offset.value();
  progress.last_read = topics_->now();
  progress.uncommitted.erase(topics_->node());
}

void TopicReader::commit(const PartitionRecords& records, std::int64_t offset) {
  auto& progress = progress_of(records);
  progress.position = std::max(progress.position, offset);
  if (!std::exchange(progress.has_committed, true)) progress.first_commit = topics_->now();
  progress.stored = offset;
  // Until the group goes back its commits only rise, so no late one can replace this one.
  if (progress.jumps.size() == 1 && offset > progress.acknowledged) progress.acknowledged = offset;
  progress.acknowledged = std::min(progress.acknowledged, offset);  // a late commit, or a rewind
  for (auto& [node, committed] : progress.inherited) committed = std::min(committed, offset);
}

void TopicReader::acknowledge_commit(const PartitionRecords& records, std::int64_t offset) {
  auto& progress = progress_of(records);
  // Answers can overtake each other, so the coordinator's last word bounds it.
  progress.acknowledged = std::min(offset, progress.stored);
}

// Later commits may have been lost, so the age counts from the first one.
void TopicReader::expire_offset(const PartitionRecords& records, bool is_rebalancing) {
  auto& progress = progress_of(records);
  progress.acknowledged = 0;
  progress.has_expired = true;
  progress.has_expired_early =
      is_rebalancing || topics_->now() - progress.first_commit < topics_->offsets_retention();
}

void TopicReader::note_reset() {
  was_reset_ = true;
  for (const auto& records : topics_->partitions()) {
    if (records.topic != options_.topic) continue;
    auto& progress = progress_of(records);
    progress.moved_from = progress.moved_from.value_or(progress.stored);
  }
}

void TopicReader::note_out_of_range(const std::string& client) {
  for (auto& [id, progress] : partitions_) progress.out_of_range.insert(client);
}

void TopicReader::evict(const std::string& member) {
  evicted_.insert(member);
  for (auto& [id, progress] : partitions_)
    member.empty() ? progress.owners.evict_all() : progress.owners.evict(member);
}

void TopicReader::set_members(std::set<std::string> members) {
  for (const auto& member : members_) {
    if (!members.contains(member)) evict(member);
  }
  members_ = std::move(members);
}

// A member learns an epoch only after it is replicated. An empty group may be deleted, and start anew.
void TopicReader::note_epoch(const kafka::ConsumerGroupUpdated& fact) {
  // A mixed group may become a classic one in between, whose changes are not reported here.
  has_had_classic_member_ |= std::ranges::any_of(fact.members, &kafka::ConsumerShare::is_classic);
  if (has_had_classic_member_ || fact.loaded_in < coordinator_epoch_) return;
  const bool is_failover = std::exchange(coordinator_epoch_, fact.loaded_in) < fact.loaded_in;
  has_forgotten_epoch_ |= is_failover && fact.assignment_epoch < assigned_epoch_ &&
                          !may_have_lost_group_state(epoch_listed_);
  assigned_epoch_ = fact.members.empty() ? 0 : std::min(assigned_epoch_, fact.assignment_epoch);
}

void TopicReader::assign(const PartitionRecords& records,
                         const kafka::client::PartitionsAssigned& fact) {
  auto& progress = progress_of(records);
  const auto listed = listed_[fact.member];
  progress.owners.assign({topics_->node(), fact.client}, fact.member, listed);
  if (evicted_.contains(fact.member)) progress.owners.evict(fact.member);
  if (members_.contains(fact.member) && fact.generation.value() > assigned_epoch_) {
    assigned_epoch_ = fact.generation.value();
    epoch_listed_ = listed;
  }
  progress.inherited[topics_->node()] = progress.acknowledged;
  progress.positioned.erase(topics_->node());
}

void TopicReader::note_pause() {
  for (auto& [id, progress] : partitions_) progress.fetched.erase(topics_->node());
}

// Slow processing is the cause only if records were still in hand, and the process was not paused.
void TopicReader::exceed_poll_interval() {
  if (std::ranges::none_of(partitions_, [this](auto& each) {
        return each.second.fetched[topics_->node()] > each.second.position;
      }))
    return;
  for (auto& [id, progress] : partitions_)
    progress.timed_out_below =
        std::max(progress.timed_out_below, progress.fetched[topics_->node()]);
}

void TopicReader::process(const PartitionRecords& records, std::int64_t offset) {
  if (!is_transactional) return count_processed(records, offset);
  progress_of(records).uncommitted[topics_->node()].insert(offset);
}

void TopicReader::add_to_transaction(const PartitionRecords& records, std::int64_t offset,
                                     sim::EventId transaction) {
  auto& progress = progress_of(records);
  progress.commits_in_transactions = true;
  auto& own = progress.uncommitted[topics_->node()];
  auto& bound = progress.committing[transaction];
  bound.insert(bound.end(), own.begin(), own.lower_bound(offset));
  own.erase(own.begin(), own.lower_bound(offset));
}

void TopicReader::commit_transaction(const PartitionRecords& records,
                                     const TransactionLog::Transaction& transaction) {
  auto& progress = progress_of(records);
  // A late TxnOffsetCommit can carry the offsets of any partition.
  if (const auto grant = topics_->brokers().why_torn(transaction)) {
    for (auto& [id, each] : partitions_) each.inexact = grant;
  }
  for (const auto offset : progress.committing[transaction.began]) count_processed(records, offset);
  progress.committing.erase(transaction.began);
}

void TopicReader::count_processed(const PartitionRecords& records, std::int64_t offset) {
  auto* mark = mark_at(records, offset);
  if (mark == nullptr) return;
  if (std::exchange(mark->may_repeat, false) && mark->times > 0) return;
  if (mark->times == 1) {
    auto why = why_repeated(records, offset, *mark);
    // Transactions do not help a group whose committed offset has become invalid.
    const bool was_reset = (why.allowed_by.is(causes::begins_at_earliest) ||
                            why.allowed_by.is(excuses::begins_at_latest)) &&
                           progress_of(records).has_committed &&
                           topics_->brokers().loss_in(records.name, {});
    if (const auto& grant = progress_of(records).inexact;
        is_transactional && !was_reset && !why.allowed_by.is(causes::moved_offsets))
      why = {Column::duplicated, entry_of(grant),
             Phrase("two committed transactions processed them")};
    if (why.allowed_by.empty() && records.follows_deleted) {
      why = {Column::duplicated, excuses::deleted_topic,
             Phrase("a member kept its position from the deleted topic of the same name")};
    }
    mark->cause = cause_of(why);
  }
  if (mark->turn == 0) mark->turn = ++turns_;
  if (mark->times < UINT8_MAX) ++mark->times;
}

void TopicReader::note_repeat(const PartitionRecords& records, std::int64_t offset,
                              const Outcome& why) {
  auto* mark = mark_at(records, offset);
  if (mark == nullptr || mark->times > 1) return;
  mark->times = 2;
  mark->cause = cause_of(why);
}

void TopicReader::drop(const PartitionRecords& records, std::int64_t offset, const Outcome& why,
                       bool undoes) {
  const auto position = progress_of(records).position;
  auto* mark = mark_at(records, offset);
  if (mark == nullptr) return;
  // A sink filters its whole batch before it writes the first record, which may still fail.
  if (offset > position) progress_of(records).position = position;
  if (undoes && is_transactional) {
    progress_of(records).uncommitted[topics_->node()].erase(offset);
  } else if (undoes && mark->times > 0) {
    --mark->times;
  }
  if (mark->times == 0) mark->cause = cause_of(why);
}

void TopicReader::note_no_effect(const PartitionRecords& records, RecordNumber number,
                                 const Outcome& why) {
  if (number >= records.begin()) mark_of(records, number).no_effect = cause_of(why);
}

void TopicReader::note_effect(const PartitionRecords& records, RecordNumber number) {
  if (number >= records.begin()) mark_of(records, number).has_effect = true;
}

void TopicReader::replay(const PartitionRecords& records) {
  for (auto& mark : progress_of(records).marks) mark.may_repeat = mark.times > 0;
}

ReaderView::Seen TopicReader::seen_of(const PartitionRecords& records, RecordNumber number) const {
  const auto mark = seen(records, number);
  const int times = deduplicates_offsets ? std::min<int>(mark.times, 1) : mark.times;
  if (times > 1 && mark.jump > 0 && !topics_->brokers().sees_inside() &&
      !final_objection_to(records, partitions_.at(records.id).jumps[mark.jump - 1]).empty()) {
    static const Outcome unexplained{Column::duplicated, causes::none,
                                     Phrase::translatable(needless_reset)};
    return {times, &unexplained};
  }
  // A repeat without a cause shows a bug, whether or not it had an effect.
  const bool is_explained =
      times == 1 || (times > 1 && !causes_[mark.cause - 1].allowed_by.empty());
  if (mark.no_effect != 0 && !mark.has_effect && is_explained)
    return {0, &causes_[mark.no_effect - 1]};
  return {times, mark.cause == 0 ? nullptr : &causes_[mark.cause - 1]};
}

void TopicReader::retire(const RecordFates& fates) {
  const auto& records = fates.records();
  measure(retired_times_, records, fates.end());
  count_reads(retired_, fates);
  auto& progress = progress_of(records);
  for (; progress.first < fates.end(); ++progress.first) {
    if (!progress.marks.empty()) progress.marks.pop_front();
  }
}

report::Flow TopicReader::flow(const std::vector<RecordFates>& fates, bool has_settled, Instant now,
                               const Phrase& obstacle) const {
  auto flow = retired_;
  flow.total = -before_;
  for (const auto& each : fates) {
    const auto& records = each.records();
    if (records.topic != options_.topic) continue;
    flow.total += records.acknowledged;
    for (auto number = records.begin(); number < each.end(); ++number) {
      if (!records[number].is_acknowledged) continue;
      auto result = outcome(each, number, has_settled);
      if (result.column == Column::pending && !obstacle.empty()) result.why = obstacle;
      if (result.column == Column::pending && !options_.is_awaited)
        result = pending(Phrase("the run does not wait for this group")).upstream();
      if (result.column == Column::duplicated && is_idempotent) result = {};
      count(flow, result);
    }
    for (const auto& [content, send] : records.unstored) {
      const auto stored = each.outcome(send, now);
      count(flow, stored.has_arrived()
                      ? Outcome{Column::lost, causes::expired_record,
                                Phrase("retention deleted them before they were read")}
                      : stored.upstream());
    }
  }
  // From outside, some transactions are known to be committed only at the end.
  if (has_settled && (!is_transactional || topics_->brokers().sees_inside()))
    count_overtaken(flow, *this, fates);
  return flow;
}

void TopicReader::measure(report::TimingMeter& meter, const PartitionRecords& records,
                          RecordNumber end) const {
  for (auto number = records.begin(); number < end; ++number) {
    if (const auto finished = finished_at(records, number); finished != Instant::max())
      meter.succeeded(records[number].sent, finished, records.id);
  }
}

report::Timing TopicReader::timing(const std::vector<report::Flow>& flows, Instant now) const {
  auto meter = retired_times_;
  const bool is_behind = has_pending(flows, retired_.from, retired_.to);
  for (const auto& records : topics_->partitions()) {
    if (records.topic != options_.topic) continue;
    measure(meter, records, records.end());
    if (!is_behind || records.is_deleted) continue;
    auto unread = records.end();
    while (unread > records.begin() && finished_at(records, unread - 1) == Instant::max()) --unread;
    if (unread < records.end()) meter.waited(records[unread].sent, now, records.id);
  }
  return meter.timing(retired_.from, retired_.to, {retired_.to});
}

TopicReader::Progress& TopicReader::progress_of(const PartitionRecords& records) {
  const auto [progress, is_new] = partitions_.try_emplace(records.id);
  if (is_new) progress->second.first = records.begin();
  return progress->second;
}

LOGQUAKE_HOT TopicReader::Mark* TopicReader::mark_at(const PartitionRecords& records,
                                                     std::int64_t offset) {
  auto& progress = progress_of(records);
  const auto number = fetched_at(records, offset);
  if (number == no_record) return nullptr;
  progress.position = std::max(progress.position, offset + 1);
  auto& mark = mark_of(records, number);
  mark.finished = std::min(mark.finished, topics_->now());
  return &mark;
}

TopicReader::Mark& TopicReader::mark_of(const PartitionRecords& records, RecordNumber number) {
  auto& progress = progress_of(records);
  const auto at = static_cast<std::size_t>(number - progress.first);
  if (at >= progress.marks.size()) progress.marks.resize(at + 1);
  return progress.marks[at];
}

TopicReader::Mark TopicReader::seen(const PartitionRecords& records, RecordNumber number) const {
  const auto progress = partitions_.find(records.id);
  if (progress == partitions_.end()) return {};
  const auto at = static_cast<std::size_t>(number - progress->second.first);
  return at < progress->second.marks.size() ? progress->second.marks[at] : Mark{};
}

std::uint32_t TopicReader::cause_of(const Outcome& outcome) {
  const auto same = std::ranges::find_if(causes_, [&outcome](const Outcome& known) {
    return known.column == outcome.column && known.allowed_by == outcome.allowed_by &&
           known.why == outcome.why;
  });
  if (same != causes_.end()) return static_cast<std::uint32_t>(same - causes_.begin()) + 1;
  causes_.push_back(outcome);
  return static_cast<std::uint32_t>(causes_.size());
}

}  // namespace logquake::scenario::ledger
