// Who has a partition, what is committed, and how time goes; and what an application tells of itself
// that its users must know.
#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "harness/scenario/grants.h"
#include "models/broker/replication_facts.h"
#include "models/broker/storage_facts.h"
#include "models/client/facts.h"
#include "models/protocol/internal_topics.h"
#include "models/streams/facts.h"
#include "scenarios/streams/checkers/checkers.h"
#include "scenarios/streams/excuses.h"
#include "scenarios/streams/views/task_lives.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class TasksKeepOrder : public Checker {
 public:
  explicit TasksKeepOrder(const Watched& watched) : watched_(watched), lives_(watched) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    lives_.on_fact(event);
    if (const auto* delivered = event.as<kafka::client::RecordDelivered>()) {
      if (watched_->contains(delivered->group))
        inputs_[{delivered->group, delivered->partition}].give(delivered->offset.value(), event.id);
    } else if (const auto* taken = event.as<streams::RecordTaken>()) {
      take(*taken, findings);
    } else if (const auto* cleaned = event.as<kafka::LogCleaned>()) {
      forget_compacted(*cleaned);
    } else if (const auto* committed = event.as<kafka::client::OffsetCommitted>()) {
      if (watched_->contains(committed->group)) judge(*committed, findings);
    } else if (const auto* assigned = event.as<kafka::client::PartitionsAssigned>()) {
      if (watched_->contains(assigned->group)) judge(*assigned, event.id, findings);
    } else if (const auto* started = event.as<streams::TaskStarted>()) {
      times_[started->life] = started->stream_time;
    } else if (const auto* dropped = event.as<streams::RecordDropped>()) {
      if (dropped->clause == "S-WIN-3")
        findings.breach({"S-INV-7",
                         Harm::loss,
                         Phrase("{} drops a record whose window has closed", dropped->application),
                         lives_.scopes_of(dropped->application),
                         1,
                         {event.id}},
                        {&excuses::late_record});
    } else if (const auto* unnoticed = event.as<streams::NotCopartitioned>()) {
      findings.breach({"S-INV-9",
                       Harm::loss,
                       unnoticed->sentence(),
                       lives_.scopes_of(unnoticed->application),
                       1,
                       {event.id}},
                      {&excuses::not_copartitioned});
    } else if (const auto* failed = event.as<streams::ThreadFailed>()) {
      findings.breach({"S-APP-8",
                       Harm::outage,
                       failed->sentence(),
                       lives_.scopes_of(failed->application),
                       1,
                       {event.id}},
                      {&excuses::failed_thread});
    } else if (const auto* changed = event.as<streams::StateChanged>()) {
      if (changed->to == "ERROR")
        findings.breach({"S-APP-8",
                         Harm::outage,
                         changed->sentence(),
                         lives_.scopes_of(changed->application),
                         1,
                         {event.id}},
                        {&excuses::failed_thread});
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    findings.promise("S-INV-2", Phrase("{} records were processed, and their results written, "
                                       "before their offsets were committed",
                                       taken_));
  }

 private:
  struct Inputs {
    void give(std::int64_t offset, sim::EventId fact) {
      if (!processed.contains(offset)) waiting.emplace(offset, fact);
    }

    std::map<std::int64_t, sim::EventId> waiting;
    std::set<std::int64_t> processed;
  };

  // A record that was fetched before a crash cannot be fetched again once compaction has removed it.
  void forget_compacted(const kafka::LogCleaned& cleaned) {
    for (auto& [name, inputs] : inputs_) {
      if (name.second != cleaned.partition) continue;
      for (const auto& range : cleaned.removed)
        inputs.waiting.erase(inputs.waiting.lower_bound(range.first.value()),
                             inputs.waiting.upper_bound(range.last.value()));
    }
  }

  void take(const streams::RecordTaken& taken, Findings& findings) {
    ++taken_;
    const auto& life = lives_.life(taken.life);
    auto& inputs = inputs_[{life.application, taken.partition}];
    inputs.waiting.erase(taken.offset);
    inputs.processed.insert(taken.offset);
    const auto before = std::exchange(times_[taken.life], taken.stream_time);
    if (taken.stream_time != std::max(before, taken.timestamp)) {
      findings.violation(
          "S-INV-12",
          Phrase("the stream time of task {} goes from {} to {} on a record with timestamp {}",
                 life.task, before, taken.stream_time, taken.timestamp));
    }
  }

  void judge(const kafka::client::OffsetCommitted& commit, Findings& findings) {
    const auto& waiting = inputs_[{commit.group, commit.partition}].waiting;
    if (!waiting.empty() && waiting.begin()->first < commit.offset.value()) {
      auto grant = lives_.losses().grant_at(commit.partition, waiting.begin()->first);
      if (!grant) grant = lives_.losses().grant_in({std::string(kafka::offsets_topic)});
      KafkaLosses::judge(
          findings,
          {"S-INV-2",
           Harm::loss,
           Phrase("{} commits {} up to {}, but has never processed offset {}", commit.group,
                  commit.partition, commit.offset, waiting.begin()->first),
           lives_.scopes_of(commit.group),
           1,
           {waiting.begin()->second}},
          grant);
    }
    const auto producer = commit.client.substr(0, commit.client.rfind('-')) + "-producer";
    if (const auto open = lives_.unanswered(producer); open > 0) {
      findings.violation(
          "S-INV-2",
          Phrase("{} commits {} up to {} while {} records that it wrote are not acknowledged",
                 commit.group, commit.partition, commit.offset, open));
    }
  }

  void judge(const kafka::client::PartitionsAssigned& assigned, sim::EventId fact,
             Findings& findings) {
    for (const auto& partition : assigned.partitions) {
      const auto& [member, earlier] =
          owners_
              .try_emplace({assigned.group, assigned.generation.value(), partition},
                           assigned.member, fact)
              .first->second;
      if (member == assigned.member) continue;
      KafkaLosses::judge(findings,
                         {"S-INV-1",
                          Harm::duplicates,
                          Phrase("in generation {} of {}, {} is assigned to two members",
                                 assigned.generation, assigned.group, partition),
                          lives_.scopes_of(assigned.group),
                          1,
                          {earlier}},
                         lives_.losses().grant_in({std::string(kafka::offsets_topic)}));
    }
  }

  Watched watched_;
  TaskLives lives_;
  std::map<std::pair<std::string, kafka::TopicPartition>, Inputs>
      inputs_;                                  // by application and partition
  std::map<std::int64_t, std::int64_t> times_;  // by life
  std::map<std::tuple<std::string, std::int32_t, kafka::TopicPartition>,
           std::pair<std::string, sim::EventId>>
      owners_;
  std::int64_t taken_ = 0;
};

class OutputsAre : public Checker {
 public:
  OutputsAre(std::string topic, std::vector<std::string> records)
      : topic_(std::move(topic)), records_(std::move(records)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (const auto* led = event.as<kafka::BecameLeader>())
      exists_ = exists_ || led->partition.topic == topic_;
    const auto* emitted = event.as<streams::RecordEmitted>();
    if (emitted == nullptr || emitted->topic != topic_) return;
    const auto& found = emitted->record;
    const auto expected =
        seen_ < records_.size() ? Phrase(records_[seen_]) : Phrase("nothing more");
    ++seen_;
    if (found != expected && found.substr(0, found.rfind('@')) != expected)
      findings.violation(
          "S-INV-6", Phrase("record {} of {} is {}, expected {}", seen_, topic_, found, expected));
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    if (seen_ < records_.size())
      return findings.violation("S-INV-6", Phrase("{} ends after {} records, expected {} next",
                                                  topic_, seen_, records_[seen_]));
    if (seen_ == 0 && !exists_) return findings.unknown(Phrase("there is no topic {}", topic_));
    findings.promise("S-INV-6", Phrase("{} has the {} records that were expected", topic_, seen_));
  }

 private:
  std::string topic_;
  bool exists_ = false;
  std::vector<std::string> records_;
  std::size_t seen_ = 0;
};

}  // namespace

CheckerFactory tasks_keep_order(Watched watched) {
  return factory_of<TasksKeepOrder>("tasks-keep-order", std::move(watched));
}

CheckerFactory outputs_are(std::string topic, std::vector<std::string> records) {
  return factory_of<OutputsAre>("outputs-are", std::move(topic), std::move(records));
}

}  // namespace logquake::scenario
