// A window has one final result, when it closes.
#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/streams/facts.h"
#include "scenarios/streams/checkers/checkers.h"
#include "scenarios/streams/excuses.h"
#include "scenarios/streams/views/task_lives.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class FinalResultsAreFinal : public Checker {
 public:
  explicit FinalResultsAreFinal(const Watched& watched) : lives_(watched) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    lives_.on_fact(event);
    constexpr auto kind = streams::Role::Kind::final_results;
    if (const auto* saw = event.as<streams::OperatorSaw>()) {
      const auto* watched = lives_.operator_of(saw->life, saw->node, kind);
      if (watched != nullptr && saw->key) see(*saw, watched->role, findings);
    } else if (const auto* emitted = event.as<streams::OperatorEmitted>()) {
      if (const auto* watched = lives_.operator_of(emitted->life, emitted->node, kind))
        judge(*emitted, watched->role, event.id, findings);
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    if (!results_.empty())
      findings.promise("S-INV-8", Phrase("{} windows emitted their final result", results_.size()));
  }

 private:
  struct Operator {
    std::int64_t time = 0;
    std::set<std::pair<std::int64_t, std::string>> open;  // windows, by their ends
  };

  void see(const streams::OperatorSaw& saw, const streams::Role& role, Findings& findings) {
    auto& own = operators_[{saw.life, saw.node}];
    if (role.is_buffered && !own.open.empty() && own.open.begin()->first + role.grace <= own.time) {
      findings.violation(
          "S-INV-8",
          Phrase(
              "the window {} is closed at stream time {}, but task {} has not emitted its result",
              own.open.begin()->second, own.time, lives_.life(saw.life).task));
    }
    own.time = std::max(own.time, saw.timestamp);
    if (const auto window = role.is_buffered ? streams::Windowed::parse(*saw.key) : std::nullopt) {
      own.open.erase({window->end, *saw.key});
      if (saw.value) own.open.emplace(window->end, *saw.key);
    } else if (role.size > 0) {
      const auto start = saw.timestamp / role.advance * role.advance;
      const streams::Windowed last{*saw.key, start, start + role.size};
      if (last.end > own.time - role.grace) own.open.emplace(last.end, to_string(last));
    }
  }

  void judge(const streams::OperatorEmitted& emitted, const streams::Role& role, sim::EventId fact,
             Findings& findings) {
    const auto key = emitted.key.value_or("");
    const auto& life = lives_.life(emitted.life);
    const auto end = streams::Windowed::parse(key).value_or(streams::Windowed{}).end;
    auto& open = operators_[{emitted.life, emitted.node}].open;
    open.erase({end, key});
    // The store keeps a window until a newer one starts more than size + grace after it. Of a
    // restored store the newest window is unknown.
    const auto may_be_evicted = [&](std::int64_t window_end) {
      const auto newest_start =
          operators_[{emitted.life, emitted.node}].time / role.advance * role.advance;
      return !life.is_first || newest_start > window_end + role.grace;
    };
    for (; !role.is_buffered && !open.empty() && open.begin()->first < end;
         open.erase(open.begin()))
      findings.breach(
          {"S-INV-8",
           Harm::loss,
           Phrase("a window of {} never emits a final result: it had expired from the store",
                  life.application),
           lives_.scopes_of(life.application),
           1,
           {fact}},
          {may_be_evicted(open.begin()->first) ? &excuses::evicted_window : nullptr});
    const auto [earlier, is_new] = results_.try_emplace({life.task, emitted.node, key}, fact);
    if (is_new) return;
    // A session or a sliding window may take a record at the very time that closes it.
    if (life.is_first && role.size > 0 && lives_.history(life.task) == TaskLives::History::clean) {
      findings.violation("S-INV-8", Phrase("the window {} has a second final result", key),
                         {earlier->second});
    } else {
      findings.breach({"S-INV-8",
                       Harm::duplicates,
                       Phrase("a window of {} has a second final result", life.application),
                       lives_.scopes_of(life.application),
                       1,
                       {earlier->second, fact}},
                      {&excuses::reopened_window});
    }
  }

  TaskLives lives_;
  std::map<std::pair<std::int64_t, std::string>, Operator> operators_;  // by life and node
  std::map<std::tuple<std::string, std::string, std::string>, sim::EventId> results_;
};

}  // namespace

CheckerFactory final_results_are_final(Watched watched) {
  return factory_of<FinalResultsAreFinal>("final-results-are-final", std::move(watched));
}

}  // namespace logquake::scenario
