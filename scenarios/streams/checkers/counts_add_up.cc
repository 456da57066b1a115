// A count is the number of its records: exactly where no task has ended without a commit or under exactly_once_v2, at least
// after a crash, and anything below what was applied after a zombie.
#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/broker/storage_facts.h"
#include "models/client/facts.h"
#include "models/streams/facts.h"
#include "models/streams/operators/windows.h"
#include "scenarios/streams/checkers/checkers.h"
#include "scenarios/streams/excuses.h"
#include "scenarios/streams/views/task_lives.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

class CountsAddUp : public Checker {
 public:
  explicit CountsAddUp(const Watched& watched) : lives_(watched) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    lives_.on_fact(event);
    if (const auto* saw = event.as<streams::OperatorSaw>()) {
      const auto* watched = lives_.operator_of(saw->life, saw->node, streams::Role::Kind::count);
      if (watched != nullptr && saw->key) apply(*saw, *watched, event.id, findings);
    } else if (const auto* emitted = event.as<streams::OperatorEmitted>()) {
      const auto* watched =
          lives_.operator_of(emitted->life, emitted->node, streams::Role::Kind::count);
      if (watched != nullptr) judge(*emitted, watched->role, event.id, findings);
    } else if (const auto* committed = event.as<kafka::client::OffsetCommitted>()) {
      auto& offsets = uncommitted_[{committed->group, committed->partition}];
      offsets.erase(offsets.begin(), offsets.lower_bound(committed->offset.value()));
    } else if (const auto* taken = event.as<streams::RecordTaken>()) {
      uncommitted_[{lives_.life(taken->life).application, taken->partition}].insert(taken->offset);
    } else if (const auto* cleaned = event.as<kafka::LogCleaned>()) {
      note_compaction(*cleaned);
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (!ending.pending.empty() || counts_.empty()) return;
    for (const auto& [name, count] : counts_)
      judge_last(std::get<0>(name), std::get<2>(name), count, findings);
    findings.promise("S-INV-5",
                     Phrase("{} counts are consistent with their input records and task restarts",
                            counts_.size()));
  }

 private:
  struct Count {
    std::string application;
    bool is_windowed = false;
    bool knows_inputs = false;
    bool is_reopened = false;
    std::int64_t applied = 0;
    std::set<std::string> inputs;
    std::int64_t last = 0;
    std::int64_t last_life = 0;
    sim::EventId last_fact;
  };

  Count& count_of(std::int64_t life, const std::string& node, const std::string& key) {
    auto& count = counts_[{lives_.life(life).task, node, key}];
    count.application = lives_.life(life).application;
    return count;
  }

  // A task that crashes cannot count again what compaction has removed beyond its committed offset.
  void note_compaction(const kafka::LogCleaned& cleaned) {
    for (const auto& [name, offsets] : uncommitted_) {
      if (name.second != cleaned.partition) continue;
      for (const auto& range : cleaned.removed) {
        for (auto offset = offsets.lower_bound(range.first.value());
             offset != offsets.end() && *offset <= range.last.value(); ++offset)
          compacted_[name.first].insert(format("{}@{}", cleaned.partition, *offset));
      }
    }
  }

  std::int64_t compacted_inputs(const Count& count) const {
    const auto compacted = compacted_.find(count.application);
    if (compacted == compacted_.end()) return 0;
    return std::ranges::count_if(count.inputs, [&](const std::string& input) {
      return compacted->second.contains(input.substr(0, input.rfind('/')));
    });
  }

  void apply(const streams::OperatorSaw& saw, const WatchedOperator& watched, sim::EventId fact,
             Findings& findings) {
    const auto& role = watched.role;
    const auto& life = lives_.life(saw.life);
    // One input may become several records.
    auto& [input, number] = at_[{saw.life, saw.node}];
    number = std::exchange(input, life.input) == life.input ? number + 1 : 0;
    const auto name = format("{}/{}", life.input, number);
    if (role.size == 0) {
      if (!saw.value) return;
      auto& count = count_of(saw.life, saw.node, *saw.key);
      ++count.applied;
      count.knows_inputs = watched.follows_records;
      count.inputs.insert(name);
      return;
    }
    auto& own = times_[{std::to_string(saw.life), saw.node}];
    auto& ever = times_[{life.task, saw.node}];
    own = std::max(own, saw.timestamp);
    ever = std::max(ever, saw.timestamp);
    for (auto start = saw.timestamp / role.advance * role.advance;
         start >= 0 && start + role.size > saw.timestamp; start -= role.advance) {
      const auto end = start + role.size;
      auto& count =
          count_of(saw.life, saw.node, to_string(streams::Windowed{*saw.key, start, end}));
      count.is_windowed = true;
      count.knows_inputs = watched.follows_records;
      count.inputs.erase(name);  // it may have been in time for a life that has died
      if (end <= own - role.grace) continue;
      count.inputs.insert(name);
      ++count.applied;
      if (end <= ever - role.grace && !std::exchange(count.is_reopened, true))
        findings.breach({"S-INV-7",
                         Harm::duplicates,
                         Phrase("after its task moved, a record reopens a closed window of {}",
                                life.application),
                         lives_.scopes_of(life.application),
                         1,
                         {fact}},
                        {&excuses::reopened_window});
    }
  }

  void judge(const streams::OperatorEmitted& emitted, const streams::Role& role, sim::EventId fact,
             Findings& findings) {
    const auto key = emitted.key.value_or("");
    const auto value = parse_number<std::int64_t>(emitted.value.value_or("")).value_or(0);
    auto& count = count_of(emitted.life, emitted.node, key);
    if (value > count.applied && lives_.why_inexact(count.application)) {
      KafkaLosses::judge(findings,
                         {"S-INV-5", Harm::duplicates, Phrase("a count includes aborted work"),
                          lives_.scopes_of(count.application)},
                         lives_.grant(count.application));
    } else if (value > count.applied) {
      findings.violation(role.size > 0 ? "S-INV-7" : "S-INV-5",
                         Phrase("{} counts {} for {}, but only {} records arrived in time",
                                count.application, value, key, count.applied));
    } else if (count.last_life == emitted.life && value <= count.last && !count.is_reopened) {
      findings.violation(
          value == count.last ? "S-INV-14" : "S-INV-6",
          Phrase("without a restart, a task of {} forwards the count {} for {} after {}",
                 count.application, value, key, count.last),
          {count.last_fact});
    } else if (value < count.last && lives_.life(emitted.life).end == TaskLives::Life::End::open &&
               lives_.history(lives_.life(emitted.life).task) == TaskLives::History::zombie &&
               !count.is_reopened) {
      findings.breach(
          {"S-INV-6",
           Harm::reordering,
           Phrase(
               "a count of {} decreases, because an old and a new instance of a task both wrote it",
               count.application),
           lives_.scopes_of(count.application),
           1,
           {count.last_fact, fact}},
          {&excuses::falling_count});
    }
    count.last = value;
    count.last_life = emitted.life;
    count.last_fact = fact;
  }

  void judge_last(const std::string& task, const std::string& key, const Count& count,
                  Findings& findings) const {
    const auto history = lives_.history(task);
    const bool is_clean = history == TaskLives::History::clean;
    if (count.is_reopened || (!is_clean && !count.knows_inputs)) return;
    const auto records = is_clean ? count.applied : std::ssize(count.inputs);
    const auto told = Phrase("the count of {} in {} ends at {} for {} records", key,
                             count.application, count.last, records);
    if (count.last > records && !lives_.application(count.application).is_exactly_once) {
      findings.breach({"S-INV-5",
                       Harm::duplicates,
                       Phrase("{}: some were counted again after a crash", told),
                       lives_.scopes_of(count.application),
                       1,
                       {count.last_fact}},
                      {lives_.has_reread(count.application) ? nullptr : &excuses::counted_again});
    } else if (!is_clean && count.last + compacted_inputs(count) >= records) {
      return;  // the data flow lists compaction
    } else if (count.last < records && history == TaskLives::History::zombie) {
      findings.breach({"S-INV-5",
                       Harm::loss,
                       Phrase("{}: a zombie task overwrote it with older counts", told),
                       lives_.scopes_of(count.application),
                       1,
                       {count.last_fact}},
                      {&excuses::zombie_task});
    } else if (count.last < records) {
      lives_.accuse(findings, count.application, count.is_windowed ? "S-INV-7" : "S-INV-5", told,
                    {count.last_fact});
    }
  }

  TaskLives lives_;
  // Offsets that were processed and not yet committed, by application and partition.
  std::map<std::pair<std::string, kafka::TopicPartition>, std::set<std::int64_t>> uncommitted_;
  std::map<std::string, std::set<std::string>> compacted_;  // such records, by application
  std::map<std::pair<std::int64_t, std::string>, std::pair<std::string, int>>
      at_;  // by life and node
  std::map<std::tuple<std::string, std::string, std::string>, Count>
      counts_;                                                         // by task, node and key
  std::map<std::pair<std::string, std::string>, std::int64_t> times_;  // by life or task, and node
};

}  // namespace

CheckerFactory counts_add_up(Watched watched) {
  return factory_of<CountsAddUp>("counts-add-up", std::move(watched));
}

}  // namespace logquake::scenario
