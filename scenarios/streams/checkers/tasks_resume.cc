// S-INV-17, S-INV-18: compares how a task starts and ends, and what is purged, with its committed offsets.
#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "models/broker/facts.h"
#include "models/broker/group_facts.h"
#include "models/streams/facts.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/common/struck_action.h"
#include "scenarios/kafka/views/kafka_losses.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/streams/checkers/checkers.h"
#include "scenarios/streams/views/committed_work.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

class TasksResumeFromCommits : public Checker {
 public:
  explicit TasksResumeFromCommits(Watched watched) : watched_(std::move(watched)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    losses_.on_fact(event);
    work_.on_fact(event);
    for (const auto& each : work_->just_committed()) {
      check_once(each, findings);
      commit(*each.transaction, event.id);
    }
    for (const auto& each : work_->history().transactions().just_decided()) {
      if (work_->history().grant_for(*each)) may_go_back_ = true;
    }
    if (const auto* taken = event.as<streams::RecordTaken>()) {
      take(*taken, findings);
    } else if (const auto* committed = event.as<kafka::OffsetCommitted>()) {
      if (watched_->contains(committed->group) && !watched_->at(committed->group).is_exactly_once)
        commit(*committed, event.id);
    } else if (const auto* assigned = event.as<streams::TaskAssigned>()) {
      auto& life = lives_[assigned->life] = {assigned->application, assigned->task};
      for (const auto& [partition, input] : inputs_[life.application])
        life.inherited[partition] = input.last;
    } else if (const auto* started = event.as<streams::TaskStarted>()) {
      lives_[started->life].stream_time = started->stream_time;
    } else if (const auto* closed = event.as<streams::TaskClosed>()) {
      if (closed->is_clean) check_close(lives_[closed->life], findings);
      lives_.erase(closed->life);
    } else if (const auto* moved = event.as<kafka::LogStartMoved>()) {
      check_purge(*moved, findings);
    } else {
      note_doubts(event);
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    if (resumed_ > 0)
      findings.promise(
          "S-INV-18",
          Phrase("{} inputs resumed from their committed offset and stream time", resumed_));
  }

 private:
  struct Commit {
    std::int64_t offset = 0;
    std::optional<std::int64_t> stream_time{};  // at least
    sim::EventId fact{};
  };
  struct Input {
    Commit last;
    std::int64_t highest = 0;  // ever committed
    std::map<std::int64_t, std::int64_t>
        times;  // the lowest stream time of any task, by next offset
  };
  struct Life {
    std::string application{};
    std::string task{};
    std::int64_t stream_time = 0;  // at its start
    std::map<kafka::TopicPartition, Commit> inherited{};
    std::map<kafka::TopicPartition, std::int64_t> next{};
  };

  void note_doubts(const sim::TraceEvent& event) {
    if (const auto* admitted = event.as<kafka::OffsetCommitAdmitted>()) {
      has_commits_ = true;
      may_go_back_ |= admitted->generation < kafka::Generation{0};  // an offset reset
    } else if (const auto* loaded = event.as<kafka::GroupsLoaded>()) {
      // Unconfirmed commits may surface, and a former coordinator may still answer (K-INV-62).
      const bool is_first = coordinated_.insert(loaded->partition).second;
      may_go_back_ |= has_commits_ && !is_first;
    } else if (event.as<kafka::OffsetExpired>() != nullptr ||
               event.as<kafka::OffsetDeleted>() != nullptr) {
      may_go_back_ = true;
    } else if (const auto* changed = event.as<kafka::GroupStateChanged>()) {
      may_go_back_ |= changed->to == "Dead";
    } else if (event.as<kafka::DeletionOrdered>() != nullptr) {
      may_go_back_ = others_delete_ = true;
    } else if (const auto* deleted = event.as<kafka::SegmentDeleted>()) {
      others_delete_ |= deleted->why != "log start" && is_repartition(deleted->partition);
    } else if (const auto* struck = event.as<sim::FaultStruck>()) {
      others_delete_ |= invokes(*struck, "delete-records");
    }
  }

  static bool is_repartition(const kafka::TopicPartition& partition) {
    return partition.topic.ends_with("-repartition");
  }

  void commit(const kafka::OffsetCommitted& fact, sim::EventId id) {
    auto& input = inputs_[fact.group][fact.partition];
    const auto offset = fact.offset.value();
    may_go_back_ |= offset < input.last.offset;  // a delayed request
    input.highest = std::max(input.highest, offset);
    input.times.erase(input.times.begin(), input.times.lower_bound(offset));
    input.last = {.offset = offset, .fact = id};
    if (input.times.contains(offset)) input.last.stream_time = input.times[offset];
  }

  void check_once(const CommittedWork::Commit& work, Findings& findings) {
    for (const auto& step : work.steps) {
      const auto* taken = step.event.as<streams::RecordTaken>();
      if (taken == nullptr || may_go_back_) continue;
      const auto& last = inputs_[work.application][taken->partition].last;
      if (taken->offset < last.offset && !losses_.grant_in(watched_->at(work.application).topics))
        return findings.violation(
            "S-INV-17",
            Phrase("two committed transactions of {} have processed offset {} of {}",
                   work.application, taken->offset, taken->partition),
            {last.fact, step.event.id});
    }
  }

  // The group coordinator learns of it later than the task.
  void commit(const TransactionLog::Transaction& transaction, sim::EventId id) {
    for (const auto& each : transaction.offsets)
      commit(
          kafka::OffsetCommitted{
              .group = each.group, .partition = each.partition, .offset = each.offset},
          id);
  }

  void take(const streams::RecordTaken& taken, Findings& findings) {
    auto& life = lives_[taken.life];
    auto& time = inputs_[life.application][taken.partition]
                     .times.try_emplace(taken.offset + 1, taken.stream_time)
                     .first->second;
    time = std::min(time, taken.stream_time);
    if (!life.next.insert_or_assign(taken.partition, taken.offset + 1).second) return;
    const auto& commit = life.inherited[taken.partition];
    if (commit.offset == 0 || may_go_back_ ||
        losses_.grant_in(watched_->at(life.application).topics))
      return;
    ++resumed_;
    const auto fail = [&](const Phrase& what, std::int64_t found, std::int64_t committed) {
      findings.violation(
          "S-INV-18",
          Phrase("task {} of {} resumes {} at {} {}, but {} was committed", life.task,
                 life.application, taken.partition, what, found, committed),
          {commit.fact});
    };
    if (taken.offset < commit.offset) return fail("offset", taken.offset, commit.offset);
    if (taken.offset == commit.offset && life.stream_time < commit.stream_time)
      fail(Phrase("stream time"), life.stream_time, *commit.stream_time);
  }

  void check_close(const Life& life, Findings& findings) {
    for (const auto& [partition, next] : life.next) {
      if (!others_delete_ && next > inputs_[life.application][partition].highest)
        return findings.violation("S-INV-18",
                                  Phrase("task {} of {} checkpoints its state on closing, but has "
                                         "not committed offset {} of {}",
                                         life.task, life.application, next, partition));
    }
  }

  void check_purge(const kafka::LogStartMoved& fact, Findings& findings) const {
    if (others_delete_ || !is_repartition(fact.partition)) return;
    for (const auto& [application, inputs] : inputs_) {
      const auto input = inputs.find(fact.partition);
      if (input == inputs.end() || !fact.partition.topic.starts_with(application + '-') ||
          fact.log_start.value() <= input->second.highest)
        continue;
      findings.violation(
          "S-INV-18", Phrase("{} is purged up to offset {}, but {} has committed only {}",
                             fact.partition, fact.log_start, application, input->second.highest));
    }
  }

  Watched watched_;
  KafkaLosses losses_;
  sim::SharedView<CommittedWork> work_;
  std::map<std::string, std::map<kafka::TopicPartition, Input>>
      inputs_;  // by application and partition
  std::map<std::int64_t, Life> lives_;
  std::set<kafka::TopicPartition> coordinated_;  // partitions of __consumer_offsets
  bool has_commits_ = false;
  bool may_go_back_ = false;    // committed offsets
  bool others_delete_ = false;  // records: an operator, or retention
  std::int64_t resumed_ = 0;
};

}  // namespace

CheckerFactory tasks_resume_from_commits(Watched watched) {
  return factory_of<TasksResumeFromCommits>("tasks-resume-from-commits", std::move(watched));
}

}  // namespace logquake::scenario
