#include "scenarios/real/ledger/group_flows.h"

#include <algorithm>
#include <utility>

#include "scenarios/common/nodes.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/ledger/processing_order.h"

namespace logquake::scenario::real {
namespace {

class GroupFlow {
 public:
  GroupFlow(const Link& link, std::string topic, const TopicFates& topics,
            const GroupProgress& progress)
      : link_(link),
        consumption_(*link.consumption),
        group_(link.consumers.front().group),
        topic_(std::move(topic)),
        topics_(topics),
        progress_(progress) {
    if (!consumption_.is_transactional) return;
    for (const auto& [partition, fates] : topics.of_topic(link.writes.front().store.name)) {
      for (const auto& fate : *fates) has_pending_copies_ |= fate.outcome.column == Column::pending;
    }
    for (const auto& [partition, log] : topics.end().logs) {
      if (topic_part(partition) != link.writes.front().store.name) continue;
      for (const auto& entry : log.entries)
        committed_copies_[{entry.key, entry.value}] +=
            entry.visibility == FinalLog::Visibility::visible ? 1 : 0;
    }
  }

  report::Flow result() const {
    report::Flow flow{"consume",
                      "topic " + topic_,
                      link_.title,
                      "acknowledged record",
                      {report::topic_scope(topic_), report::group_scope(group_)}};
    for (const auto& [partition, fates] : topics_.of_topic(topic_)) {
      flow.total += std::ssize(*fates);
      std::map<Content, int> sends;
      for (const auto& fate : *fates) ++sends[{fate.sent->key, fate.sent->value}];
      if (consumption_.is_transactional && sends.size() < fates->size()) {
        flow = {flow.kind, flow.from, flow.to, flow.unit, flow.scopes};
        flow.not_checked = "equal records cannot be told apart in the topic that the group writes";
        return flow;
      }
      for (const auto& fate : *fates) {
        auto outcome = outcome_of(partition, fate);
        if (outcome.column == Column::pending && !consumption_.is_awaited)
          outcome = ledger::pending("the run does not wait for this group").upstream();
        ledger::count(flow, outcome);
      }
    }
    if (!consumption_.is_transactional) count_overtaken(flow);
    return flow;
  }

 private:
  using Column = ledger::Column;
  using Outcome = ledger::Outcome;
  using Content = std::pair<std::int64_t, std::int64_t>;

  /// Across partitions. Within one, the flow from the producers has the order of the log.
  void count_overtaken(report::Flow& flow) const {
    struct Processed {
      sim::EventId turn;
      const SentRecord* sent;
      std::string partition;

      const SentRecord& record() const { return *sent; }
    };
    std::vector<Processed> processed;
    for (const auto& [partition, fates] : topics_.of_topic(topic_)) {
      const auto& readings = progress_.of(group_, partition).readings;
      for (const auto& fate : *fates) {
        const auto* sent = fate.sent;
        const auto read = readings.find({sent->offset, sent->value});
        if (sent->session != 0 && sent->key != 0 && read != readings.end() &&
            read->second.times > 0)
          processed.push_back({read->second.first, sent, partition});
      }
    }
    const auto created = [this](const std::string& partition) {
      const auto& seen = topics_.cluster().partitions;
      return seen.contains(partition) ? seen.at(partition).terms.front().since : Instant();
    };
    std::ranges::stable_sort(processed, {}, &Processed::turn);
    ledger::for_each_overtaken(
        processed, &Processed::record, [&](const auto& older, const auto& newer) {
          if (older.partition == newer.partition) return;
          ledger::add_cause(flow, ledger::overtaken_across_partitions(
                                      created(older.partition), created(newer.partition),
                                      {newer.sent->fact, older.sent->fact}));
        });
  }

  Outcome outcome_of(const std::string& partition, const RecordFate& fate) const {
    const auto& sent = *fate.sent;
    const auto& read = progress_.of(group_, partition);
    std::set<std::int64_t> offsets{sent.offset};
    for (const auto* copy : fate.copies) offsets.insert(copy->offset);
    int copies_read = 0;
    bool was_fetched = false;
    std::optional<Outcome> repeated;
    for (const auto offset : offsets) {
      const auto found = read.readings.find({offset, sent.value});
      if (found == read.readings.end()) continue;
      was_fetched = true;
      copies_read += found->second.times > 0 ? 1 : 0;
      if (found->second.times > 1) repeated = why_repeated(read, offset, found->second.jumps);
    }
    if (consumption_.is_transactional) {
      const auto copies = committed_copies_.find({sent.key, sent.value});
      copies_read = copies == committed_copies_.end() ? 0 : copies->second;
      repeated.reset();
      if (copies_read > std::max<std::int64_t>(std::ssize(fate.copies), 1))
        repeated = by_lost_state(Column::duplicated, "two committed transactions processed them");
    }
    if (fate.outcome.allowed_by.is(causes::aborted_transaction) && copies_read > 0)
      return {Column::duplicated,
              consumption_.reads_committed ? causes::none : causes::read_uncommitted,
              "the group processed records of an aborted transaction", sent.fact};
    if (repeated) return *repeated;
    if (copies_read > 1 && fate.outcome.column == Column::duplicated)
      return fate.outcome.upstream();
    if (copies_read > 1)
      return {
          Column::duplicated, causes::rewind_after_truncation,
          "the group read them before the log was truncated, and again when they were sent again",
          sent.fact};
    if (copies_read == 1) return {};
    if (!fate.outcome.has_arrived()) return fate.outcome.upstream();
    if (fate.copies.empty())
      return {Column::lost, causes::expired_record, "retention deleted them before they were read",
              sent.fact};
    return why_unprocessed(read, topics_.end().logs.at(partition), fate, was_fetched);
  }

  Outcome why_unprocessed(const GroupProgress::Partition& read, const FinalLog& log,
                          const RecordFate& fate, bool was_fetched) const {
    const auto offset = fate.copies.front()->offset;
    const auto fact = fate.sent->fact;
    if (read.position <= offset) return ledger::pending("they have not been read yet");
    // The position moves with poll(), before the records are processed.
    if (was_fetched && topics_.end().are_consumers_processing && !read.jumps.empty() &&
        read.jumps.back().to <= offset)
      return ledger::pending("a consumer is still processing them");
    if (has_pending_copies_ && was_fetched)
      return ledger::pending("their copies have not been read back");
    if (read.position > log.end && !was_fetched)
      return ledger::pending(
          "the group is beyond the end of the truncated log, and has yet to rewind");
    for (const auto& jump : read.jumps) {
      if (jump.why == "latest" && jump.to > offset &&
          (!was_fetched || consumption_.commits_early.empty()))
        return {Column::lost, excuses::begins_at_latest,
                "the group had no committed offset and started at the end of the log", jump.fact};
    }
    if (was_fetched && !consumption_.commits_early.empty())
      return {Column::lost, consumption_.commits_early,
              "their offsets were committed before they were processed", fact};
    if (const auto loss = topics_.loss_in(topic_); loss && !was_fetched)
      return {Column::lost, loss->allowed_by,
              "the log was truncated, and the group was already past their offsets", fact};
    if (consumption_.is_transactional)
      return by_lost_state(Column::lost, "their offsets are committed, and their copies are not");
    return {Column::lost, causes::none,
            "the group moved past their offsets without processing them", fact};
  }

  /// A transaction is atomic only while none of its logs loses records.
  Outcome by_lost_state(Column column, const char* why) const {
    for (const auto& topic :
         {link_.writes.front().store.name, topic_, std::string("__consumer_offsets"),
          std::string("__transaction_state")}) {
      if (const auto loss = topics_.possible_loss_in(topic, {}))
        return {column, loss->allowed_by, why};
    }
    return {column, causes::none, why};
  }

  Outcome why_repeated(const GroupProgress::Partition& read, std::int64_t offset,
                       std::size_t jumps) const {
    for (auto at = jumps; at-- > 1;) {
      const auto& jump = read.jumps[at];
      if (jump.to > offset) continue;
      const auto again = [&jump](AllowedBy cause, const char* why) {
        return Outcome{Column::duplicated, std::move(cause), why, jump.fact};
      };
      const bool may_have_lost_offsets =
          topics_.possible_loss_in("__consumer_offsets", {}).has_value();
      if (jump.why == "truncation")
        return again(causes::rewind_after_truncation,
                     "the consumer rewound after the log was truncated");
      if (jump.why == "committed" && offset < jump.committed)
        return again(may_have_lost_offsets ? causes::lost_offsets : causes::none,
                     "the group read them again although it had committed their offsets");
      if (jump.why == "committed" || jump.why == "seek" || !jump.has_committed)
        return again(
            causes::at_least_once_commits,
            "after a restart or a rebalance the group read again from its last committed offset");
      return again(jump.why == "latest" ? excuses::begins_at_latest : causes::begins_at_earliest,
                   "the group had no valid committed offset, and read them again");
    }
    return {Column::duplicated, causes::none,
            "they were processed again although the consumer never rewound"};
  }

  const Link& link_;
  const Consumption& consumption_;
  std::string group_;
  std::string topic_;
  const TopicFates& topics_;
  const GroupProgress& progress_;
  std::map<Content, int> committed_copies_;  // what a transactional group has processed
  bool has_pending_copies_ = false;
};

}  // namespace

std::vector<report::Flow> group_flows(const Pipeline& pipeline, const TopicFates& topics,
                                      const GroupProgress& progress) {
  std::vector<report::Flow> flows;
  for (const auto& link : pipeline.links) {
    if (!link.consumption) continue;
    for (const auto& read : link.reads)
      flows.push_back(GroupFlow(link, read.store.name, topics, progress).result());
  }
  return flows;
}

}  // namespace logquake::scenario::real
