#include "harness/hunt/guided_search.h"

#include <algorithm>
#include <set>
#include <utility>

#include "harness/hunt/seed_explorer.h"
#include "sim/schedule/spare_stacks.h"

namespace logquake::scenario {
namespace {

std::uint64_t baseline_seeds(const GuidedSearch& search) {
  constexpr std::uint64_t most = 20;  // so a new state is one that under about 5 % of runs reach
  return search.last_seed ? std::min(most, (*search.last_seed - search.first_seed) / 4) : most;
}

class Guide {
 public:
  Guide(const GuidedSearch& search, const std::function<bool()>& goes_on)
      : search_(search), goes_on_(goes_on), baselines_(search.scenarios.size()) {}

  FirstAccepted search(const Candidates& candidates, const AcceptsLine& accepts) {
    const auto judge = [&](std::uint64_t number, FinishedWork<std::string> work) {
      const auto place = search_.place_of(number);
      const auto line = line_of(place, work.result, work.cpu);
      if (!line) return false;
      work.result = *line;
      return accepts(number, std::move(work));
    };
    // Each call forks anew, so its workers have what was learnt until then.
    const auto search_among = [&](const Candidates& some) {
      return run_until_accepted<std::string>(
          search_.workers, some,
          [this](std::uint64_t number) { return explore(search_.place_of(number)); }, judge,
          [this] { return goes_on(); });
    };
    std::optional<std::uint64_t> held_back;
    const auto next_of_baseline = [&]() -> std::optional<std::uint64_t> {
      const auto number = candidates.next();
      if (!number || is_baseline(search_.place_of(*number))) return number;
      held_back = number;
      return std::nullopt;
    };
    const auto early = search_among({next_of_baseline, candidates.together});
    if (early.number || !held_back) return early;
    if (goes_on()) complete_baseline();
    if (!goes_on()) return {};
    const auto next = [&] {
      return held_back ? std::exchange(held_back, std::nullopt) : candidates.next();
    };
    return search_among({next, candidates.together});
  }

 private:
  bool is_baseline(const RunPlace& place) const {
    return place.seed - search_.first_seed < baseline_seeds(search_);
  }

  bool goes_on() {
    is_stopped_ = is_stopped_ || !goes_on_();
    return !is_stopped_;
  }

  /// Runs the baseline seeds of other shards, and those done before an interruption.
  void complete_baseline() {
    std::vector<RunPlace> missing;
    for (auto seed = search_.first_seed; seed - search_.first_seed < baseline_seeds(search_);
         ++seed) {
      for (std::size_t scenario = 0; scenario < baselines_.size(); ++scenario) {
        if (!learnt_.contains({seed, scenario})) missing.push_back({seed, scenario});
      }
    }
    const auto learn = [&](std::uint64_t number, const Result<std::string>& explored) {
      Duration uncounted{};
      line_of(missing[number], explored, uncounted);
    };
    run_all<std::string>(search_.workers, missing.size(),
                         [&](std::uint64_t number) { return explore(missing[number]); },
                         {.on_finished = learn, .goes_on = [this](auto) { return goes_on(); }});
  }

  std::string explore(const RunPlace& place, const RunIsolator& isolate = {}) {
    return explore_seed(*search_.scenarios[place.scenario],
                        {.seed = place.seed,
                         .strategy = search_.strategy,
                         .check_determinism = search_.check_determinism,
                         .baseline = is_baseline(place) ? nullptr : &baselines_[place.scenario],
                         .spare_stacks = &spare_stacks_,
                         .isolate = isolate,
                         .first_seed = search_.first_seed,
                         .directory = search_.directory});
  }

  /// The seed's line; nothing if the search was stopped before it was known. Learns from a seed of
  /// the baseline. Adds the time of repeated runs to `cpu`.
  std::optional<std::string> line_of(const RunPlace& place, Result<std::string> explored,
                                     Duration& cpu) {
    if (!explored) {
      // Which of the seed's runs died or hung is unknown: repeat each in a process of its own.
      explored = explore(place, [&](const std::function<std::string()>& one_run) {
        auto own = run_in_child(one_run, search_.workers.patience, search_.workers.memory_bytes,
                                [this] { return goes_on(); });
        cpu += own.cpu;
        return own;
      });
      if (is_stopped_) return std::nullopt;
    }
    if (!is_baseline(place)) return std::move(*explored);
    learnt_.insert(place);
    return learn_states(*explored, baselines_[place.scenario]);
  }

  const GuidedSearch& search_;
  const std::function<bool()>& goes_on_;
  std::vector<std::set<std::uint64_t>> baselines_;  // of each scenario
  std::set<RunPlace> learnt_;
  sim::SpareStacks spare_stacks_;  // each worker has its own copy
  bool is_stopped_ = false;
};

}  // namespace

FirstAccepted guided_search(const GuidedSearch& search, const Candidates& candidates,
                            const AcceptsLine& accepts, const std::function<bool()>& goes_on) {
  return Guide(search, goes_on).search(candidates, accepts);
}

}  // namespace logquake::scenario
