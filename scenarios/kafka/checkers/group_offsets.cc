#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/scenario/grants.h"
#include "models/broker/consumer_group_facts.h"
#include "models/broker/facts.h"
#include "models/broker/group_facts.h"
#include "models/client/facts.h"
#include "models/protocol/internal_topics.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/views/clean_history.h"
#include "scenarios/kafka/views/compacted_offsets.h"
#include "scenarios/kafka/views/doomed_topics.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/faults/clock_faults.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

using GroupPartition = std::pair<std::string, kafka::TopicPartition>;

class GroupOffsetsAreKept : public SelectiveChecker {
 public:
  explicit GroupOffsetsAreKept(Duration least_age) : least_age_(least_age) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::OffsetCommitAdmitted, kafka::OffsetExpired, kafka::GroupStateChanged,
                       kafka::GroupAssigned, kafka::ConsumerGroupUpdated, kafka::GroupsLoaded,
                       sim::FaultStruck>();
    if (const auto* admitted = event.as<kafka::OffsetCommitAdmitted>()) {
      ++commits_;
      first_commits_.try_emplace(admitted->group, event.at);
      if (admitted->generation == admitted->group_generation ||
          admitted->generation < kafka::Generation{0})
        return;
      findings.violation("K-INV-64", Phrase("group {} is in generation {} but accepts a commit "
                                            "from {}, a member of generation {}",
                                            admitted->group, admitted->group_generation,
                                            admitted->member, admitted->generation));
    } else if (const auto* expired = event.as<kafka::OffsetExpired>()) {
      judge(*expired, event.at, findings);
      check_unused(*expired, event, findings);
    } else if (const auto* changed = event.as<kafka::GroupStateChanged>()) {
      auto& use = uses_[event.node][changed->group];
      use.emptied = changed->to == "Empty" ? std::optional(event.at) : std::nullopt;
      if (changed->to != "Stable") use.assigned.clear();
    } else if (const auto* assigned = event.as<kafka::GroupAssigned>()) {
      for (const auto& share : assigned->shares)
        uses_[event.node][assigned->group].assigned.insert(share.partitions.begin(),
                                                           share.partitions.end());
    } else if (const auto* updated = event.as<kafka::ConsumerGroupUpdated>()) {
      auto& use =
          uses_[event.node][updated->group] = {};  // only a subscription keeps offsets (K-OFS-10)
      for (const auto& share : updated->members) {
        for (const auto& partition : share.assigned) {
          if (std::ranges::count(share.topics, partition.topic) > 0) use.assigned.insert(partition);
        }
      }
    } else if (event.as<kafka::GroupsLoaded>() != nullptr) {
      uses_.erase(event.node);
    } else if (const auto* struck = event.as<sim::FaultStruck>()) {
      constexpr std::array of_clocks{sim::ClockStep::key, sim::ClockDrift::key,
                                     sim::ClockOffset::key, sim::ClockSmear::key};
      if (std::ranges::find(of_clocks, struck->fault) != of_clocks.end()) least_age_ = {};
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.promise("K-INV-64",
                     Phrase("{} offset commits, each from the current generation", commits_));
  }

 private:
  void judge(const kafka::OffsetExpired& fact, Instant now, Findings& findings) const {
    if (fact.group_state.ends_with("Rebalance")) {
      return findings.violation(
          "K-INV-62", Phrase("offset {} of {} expires while its group {} is in {}", fact.offset,
                             fact.partition, fact.group, fact.group_state));
    }
    // Later commits may have been lost, so the first one counts.
    const auto first = first_commits_.find(fact.group);
    if (first == first_commits_.end() || now - first->second >= least_age_) return;
    findings.violation(
        "K-INV-62", Phrase("offset {} of {} expires although its group {} first committed {} ago, "
                           "within offsets.retention.minutes",
                           fact.offset, fact.partition, fact.group,
                           std::chrono::round<std::chrono::seconds>(now - first->second)));
  }

  struct Use {
    std::set<kafka::TopicPartition> assigned;
    std::optional<Instant> emptied;
  };

  void check_unused(const kafka::OffsetExpired& fact, const sim::TraceEvent& event,
                    Findings& findings) {
    const auto& use = uses_[event.node][fact.group];
    const bool is_assigned = use.assigned.contains(fact.partition);
    if (!findings.violations().empty() ||
        (!is_assigned && (!use.emptied || event.at - *use.emptied >= least_age_)))
      return;
    findings.violation(
        "K-INV-62", Phrase("offset {} of {} expires although its group {} {}", fact.offset,
                           fact.partition, fact.group,
                           is_assigned ? Phrase("is consuming that partition")
                                       : Phrase("had members within offsets.retention.minutes")));
  }

  std::map<sim::NodeId, std::map<std::string, Use>> uses_;  // by coordinator and group
  Duration least_age_;
  std::map<std::string, Instant> first_commits_;  // by group
  std::int64_t commits_ = 0;
};

struct Stored {
  kafka::Offset offset;
  sim::EventId fact;
  kafka::TopicPartition place;           // the partition of __consumer_offsets that has it
  kafka::Offset written_below;           // there
  kafka::LeaderEpoch epoch;              // in which its coordinator led that partition
  std::optional<sim::EventId> expired;   // unused for offsets.retention.minutes (K-OFS-7)
  std::optional<kafka::Offset> rewound;  // to where a member has gone back below it
  bool may_be_replaced = false;          // a commit was admitted since, and may have been written
};

class CommitsSurvive : public SelectiveChecker {
 public:
  explicit CommitsSurvive(bool must_judge) : must_judge_(must_judge) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event
        .subscribe_to<kafka::LeaderElected, kafka::HighWatermarkAdvanced, kafka::OffsetCommitted,
                      kafka::OffsetExpired, kafka::OffsetDeleted, kafka::client::PartitionsAssigned,
                      kafka::client::PartitionsRevoked, kafka::client::PositionSet,
                      kafka::OffsetCommitAdmitted, kafka::TopicDeleted, kafka::DeletionOrdered>();
    history_.on_fact(event);
    if (const auto* elected = event.as<kafka::LeaderElected>()) {
      // Who creates the topic may die before it says so.
      if (elected->partition.topic == kafka::offsets_topic) places_.insert(elected->partition);
    } else if (const auto* advanced = event.as<kafka::HighWatermarkAdvanced>()) {
      if (advanced->partition.topic == kafka::offsets_topic)
        watermarks_[{advanced->partition, advanced->leader}] = advanced->offset;
    } else if (const auto deleting = TopicIncarnation::deleting_at(event)) {
      forget(*deleting);
      doomed_.on_fact(event);
    } else if (const auto ended = TopicIncarnation::ended_at(event)) {
      forget(*ended);
    } else if (const auto* committed = event.as<kafka::OffsetCommitted>()) {
      // A coordinator may hear of a deletion at any time after it.
      if (!doomed_.ever_had(committed->partition.topic)) store(*committed, event.id);
    } else if (const auto* expired = event.as<kafka::OffsetExpired>()) {
      const auto stored = stored_.find({expired->group, expired->partition});
      if (stored != stored_.end()) stored->second.expired = event.id;
    } else if (const auto* deleted = event.as<kafka::OffsetDeleted>()) {
      stored_.erase({deleted->group, deleted->partition});
    } else if (const auto* assigned = event.as<kafka::client::PartitionsAssigned>()) {
      // What it asks for it asks after this: it cannot be told less. What a member has kept it asks
      // for no more.
      auto& kept = kept_[assigned->member];
      for (const auto& partition : assigned->partitions) {
        if (!kept.insert(partition).second) continue;
        const auto stored = stored_.find({assigned->group, partition});
        if (stored == stored_.end()) continue;
        awaited_[{member_on(event.node_name, assigned->group), partition}] = stored->second;
      }
    } else if (const auto* revoked = event.as<kafka::client::PartitionsRevoked>()) {
      for (const auto& partition : revoked->partitions) kept_[revoked->member].erase(partition);
    } else if (const auto* set = event.as<kafka::client::PositionSet>()) {
      judge(*set, std::string(event.node_name), findings);
      const auto stored = stored_.find({set->group, set->partition});
      if (stored != stored_.end() && set->offset < stored->second.offset)
        stored->second.rewound =
            std::min(set->offset, stored->second.rewound.value_or(set->offset));
    } else if (const auto* admitted = event.as<kafka::OffsetCommitAdmitted>()) {
      auto stored = stored_.lower_bound({admitted->group, {}});
      for (; stored != stored_.end() && stored->first.first == admitted->group; ++stored)
        stored->second.may_be_replaced = stored->second.rewound.has_value();
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    if (positions_ == 0 && must_judge_) {
      findings.unknown(
          Phrase("no group member was ever assigned a partition with a committed offset"));
    }
    findings.promise("K-INV-62",
                     Phrase("{} starting positions, none below the committed offset", positions_));
  }

 private:
  /// Its offsets go with it (K-OFS-9).
  void forget(const TopicIncarnation& topic) {
    topic.erase_from<1>(stored_, awaited_);
    if (topic.name() == kafka::offsets_topic) places_.clear();
  }

  // One machine may have members of several groups, as a Connect worker with two sinks has.
  static std::string member_on(std::string_view machine, const std::string& group) {
    return format("{}/{}", machine, group);
  }

  // The record of the commit lies in the log of the group's partition, at the latest in its last
  // committed batch: what follows may never have reached the others.
  void store(const kafka::OffsetCommitted& fact, sim::EventId id) {
    Stored stored{.offset = fact.offset, .fact = id};
    if (!places_.empty()) {
      const auto count = static_cast<std::int32_t>(places_.size());
      stored.place = kafka::offsets_partition(fact.group, count);
      const auto* log = history_->logs().find(stored.place, fact.coordinator);
      if (log != nullptr && !log->batches.empty()) {
        const auto open = log->batches.lower_bound(watermarks_[{stored.place, fact.coordinator}]);
        const auto& [base, batch] =
            *std::prev(open == log->batches.begin() ? log->batches.end() : open);
        stored.written_below = base;
        stored.epoch = batch.epoch;
      }
    }
    auto& latest = stored_[{fact.group, fact.partition}];
    // A commit from before the way back may be confirmed after it.
    if (fact.offset >= latest.offset) {
      stored.rewound = latest.rewound;
      stored.may_be_replaced = latest.may_be_replaced;
    }
    latest = std::move(stored);
  }

  void judge(const kafka::client::PositionSet& set, const std::string& machine,
             Findings& findings) {
    const auto awaited = awaited_.find({member_on(machine, set.group), set.partition});
    if (awaited == awaited_.end()) return;
    const auto stored = std::move(awaited->second);
    awaited_.erase(awaited);
    if (set.why == "seek") return;  // the application's choice, whatever the coordinator has
    ++positions_;
    if (set.why == "committed" && set.offset >= stored.offset) return;
    // A commit that nobody has confirmed may still appear.
    if (set.why == "committed" && stored.may_be_replaced && set.offset >= *stored.rewound) return;
    const auto harm = set.offset > stored.offset ? Harm::loss : Harm::duplicates;
    const std::vector scopes{report::group_scope(set.group),
                             report::topic_scope(set.partition.topic)};
    if (stored.expired) {
      findings.breach({"K-INV-62",
                       harm,
                       Phrase("group {} resets its position in {} ({}): its committed offset "
                              "expired after offsets.retention.minutes without use",
                              set.group, set.partition, set.why),
                       scopes,
                       1,
                       {stored.fact, *stored.expired}},
                      {&excuses::expired_offset});
      return;
    }
    const auto* excuse = history_->excuse(stored.place, stored.written_below, stored.epoch);
    if (excuse != nullptr) {
      findings.breach(
          {"K-INV-62",
           harm,
           Phrase("group {} resumes {} {} the committed offset that it had stored in {}", set.group,
                  set.partition, harm == Harm::loss ? "above" : "below", stored.place),
           scopes,
           1,
           {stored.fact}},
          excuse->grant());
      return;
    }
    findings.violation(
        "K-INV-62",
        Phrase("{} starts {} at offset {} ({}), but group {} had committed offset {} before the "
               "assignment",
               machine, set.partition, set.offset, set.why, set.group, stored.offset),
        {stored.fact});
  }

  bool must_judge_;
  sim::SharedView<CleanHistory> history_;
  std::set<kafka::TopicPartition> places_;  // partitions of __consumer_offsets
  std::map<std::pair<kafka::TopicPartition, kafka::BrokerId>, kafka::Offset>
      watermarks_;  // of those
  std::map<GroupPartition, Stored> stored_;
  std::map<std::pair<std::string, kafka::TopicPartition>, Stored> awaited_;  // member, partition
  std::map<std::string, std::set<kafka::TopicPartition>> kept_;              // by member
  std::int64_t positions_ = 0;
  DoomedTopics doomed_;
};

class CommitsFollowProcessing : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::LogCleaned, RecordProcessed, kafka::client::PositionSet,
                       kafka::OffsetCommitted>();
    transactions_.on_fact(event);
    if (const auto* cleaned = event.as<kafka::LogCleaned>()) {
      compacted_.add(*cleaned);
    } else if (const auto* processed = event.as<RecordProcessed>()) {
      auto& end = processed_[{processed->group, processed->partition}];
      end = std::max(end, processed->offset + 1);
      if (!groups_.insert(processed->group).second) return;
      // A group of those that are judged: its first commits may have come before this.
      for (const auto& [commit, id] : std::exchange(early_[processed->group], {}))
        judge(commit, id, findings);
    } else if (const auto* set = event.as<kafka::client::PositionSet>()) {
      // Where its settings let it begin, what lies before is not to be processed.
      if (set->why == "committed") return;
      auto& end = processed_[{set->group, set->partition}];
      end = std::max(end, set->offset);
    } else if (const auto* committed = event.as<kafka::OffsetCommitted>()) {
      const auto end = processed_[{committed->group, committed->partition}];
      if (groups_.contains(committed->group)) {
        judge({*committed, end}, event.id, findings);
      } else {
        early_[committed->group].push_back({{*committed, end}, event.id});
      }
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    if (commits_ == 0)
      findings.unknown(Phrase("no group with a `processing` time ever committed an offset"));
    findings.promise("K-INV-65",
                     Phrase("{} offset commits, each after its records were processed", commits_));
  }

 private:
  struct Commit {
    kafka::OffsetCommitted fact;
    kafka::Offset end;  // below it all was processed then
  };

  void judge(const Commit& commit, sim::EventId id, Findings& findings) {
    ++commits_;
    const auto& [fact, end] = commit;
    if (fact.offset <= end ||
        fact.offset <= compacted_.next_readable(fact.partition, end, *transactions_))
      return;
    findings.violation(
        "K-INV-65",
        Phrase(
            "group {} commits offset {} of {}, but has processed only the records below offset {}",
            fact.group, fact.offset, fact.partition, end),
        {id});
  }

  CompactedOffsets compacted_;
  sim::SharedView<TransactionLog> transactions_;
  std::map<GroupPartition, kafka::Offset> processed_;  // below it all is processed
  std::set<std::string> groups_;                       // that say what they have processed
  std::map<std::string, std::vector<std::pair<Commit, sim::EventId>>> early_;
  std::int64_t commits_ = 0;
};

}  // namespace

CheckerFactory group_offsets_are_kept() { return group_offsets_are_kept_for({}); }
CheckerFactory group_offsets_are_kept_for(Duration least_age) {
  return {"group-offsets-are-kept",
          [least_age] { return std::make_unique<GroupOffsetsAreKept>(least_age); }};
}
CheckerFactory commits_survive(bool must_judge) {
  return {"commits-survive", [must_judge] { return std::make_unique<CommitsSurvive>(must_judge); }};
}
CheckerFactory commits_follow_processing() {
  return {"commits-follow-processing", [] { return std::make_unique<CommitsFollowProcessing>(); }};
}

}  // namespace logquake::scenario
