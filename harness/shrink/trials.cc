#include "harness/shrink/trials.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>

#include "harness/inspect/report_reader.h"
#include "harness/process/run_all.h"
#include "harness/scenario/scenario.h"
#include "reports/machine/json_report.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

/// The candidate as a scenario, its costs bounded; nothing where it is none.
std::optional<Scenario> read_candidate(const Value& document, const std::string& asked_for,
                                       const Catalog& catalog, const TrialLimits& limits) {
  Problems problems(asked_for);
  auto scenario = read_scenario(document, asked_for, catalog, {}, problems);
  if (!scenario) return std::nullopt;
  const auto own = scenario->max_events.value_or(std::numeric_limits<std::int64_t>::max());
  if (std::min(own, limits.most_events) < std::numeric_limits<std::int64_t>::max())
    scenario->max_events = std::min(own, limits.most_events);
  if (limits.under_load) scenario->settle = 1ms;
  return scenario;
}

/// What a worker tells of a run: a Trial, with its report as JSON.
struct PackedTrial {
  std::string report{};  // empty where the candidate was no scenario
  std::vector<int> struck{};
  Duration load_ran{};
  bool was_healed = false;
  LOGQUAKE_FIELDS(report, struck, load_ran, was_healed);
};

PackedTrial run_candidate(const Scenario& scenario, const Trials::Options& options) {
  const auto result =
      scenario::run(scenario, {.seed = options.seed, .invariants = options.invariants});
  PackedTrial trial{.report = report::stored_json_report(result.report),
                    .was_healed = result.healing_began.has_value()};
  for (const auto& struck : result.struck) trial.struck.push_back(struck.step);
  const auto end = result.healing_began.value_or(Instant(result.report.simulated));
  if (result.load_began) trial.load_ran = std::max(Duration::zero(), end - *result.load_began);
  return trial;
}

/// Nothing where the candidate was no scenario.
std::optional<Trial> understand(const Result<PackedTrial>& told) {
  if (!told) {
    Trial dead;
    dead.report.verdict = report::Verdict::crashed;
    dead.report.stop = told.error().message;
    return dead;
  }
  auto report = parse_result(told->report);
  if (!report) return std::nullopt;
  return Trial{std::move(*report),
               {told->struck.begin(), told->struck.end()},
               told->load_ran,
               told->was_healed};
}

/// As run_until_accepted(), but in this process and for the numbers below `count`. It reports real time as CPU time.
FirstAccepted run_here_until_accepted(
    std::uint64_t count, const std::function<PackedTrial(std::uint64_t)>& perform,
    const std::function<bool(std::uint64_t, FinishedWork<PackedTrial>)>& accepts,
    const std::function<bool()>& goes_on) {
  for (std::uint64_t number = 0; number < count; ++number) {
    if (!goes_on()) return {.is_certain = false};
    const auto began = std::chrono::steady_clock::now();
    auto result = perform(number);
    const Duration spent = std::chrono::steady_clock::now() - began;
    if (accepts(number, {std::move(result), spent, spent}))
      return {.number = number, .is_certain = true};
  }
  return {.is_certain = true};
}

}  // namespace

Trials::Trials(const Catalog& catalog, std::string asked_for, Options options,
               std::function<bool()> goes_on)
    : catalog_(catalog),
      asked_for_(std::move(asked_for)),
      options_(std::move(options)),
      goes_on_(std::move(goes_on)) {}

std::optional<std::size_t> Trials::search(
    const std::vector<Value>& documents, const TrialLimits& limits,
    const std::function<bool(std::size_t, std::optional<Trial>)>& accepts) {
  if (stopped_) return std::nullopt;
  const auto left = std::max<std::int64_t>(0, options_.most_runs - runs_);
  const auto count = std::min<std::uint64_t>(documents.size(), static_cast<std::uint64_t>(left));
  const auto perform = [&](std::uint64_t number) {
    const auto candidate = read_candidate(documents[number], asked_for_, catalog_, limits);
    return candidate ? run_candidate(*candidate, options_) : PackedTrial();
  };
  const auto judge = [&](std::uint64_t number, const FinishedWork<PackedTrial>& work) {
    cpu_ += work.cpu;
    return accepts(static_cast<std::size_t>(number), understand(work.result));
  };
  const auto goes_on = [this] {
    stopped_ = stopped_ || !goes_on_() || cpu_ >= options_.most_cpu;
    return !stopped_;
  };
  const auto found =
      options_.is_in_process
          ? run_here_until_accepted(count, perform, judge, goes_on)
          : run_until_accepted<PackedTrial>({.jobs = options_.jobs, .patience = options_.patience},
                                            numbers_below(count), perform, judge, goes_on);
  if (!found.is_certain) return std::nullopt;
  runs_ += static_cast<std::int64_t>(found.number ? *found.number + 1 : count);
  if (found.number) return static_cast<std::size_t>(*found.number);
  stopped_ = stopped_ || count < documents.size();
  return std::nullopt;
}

std::optional<Trial> Trials::run(const Value& document, const TrialLimits& limits) {
  std::optional<Trial> only;
  const auto found = search({document}, limits, [&only](std::size_t, std::optional<Trial> trial) {
    only = std::move(trial);
    return only.has_value();
  });
  return found ? std::move(only) : std::nullopt;
}

std::optional<Trials::Found> Trials::first_with_cause(const std::vector<Value>& documents,
                                                      const FailureCause& cause,
                                                      const TrialLimits& limits) {
  std::map<std::size_t, Trial> failing;
  const auto found = search(documents, limits, [&](std::size_t index, std::optional<Trial> trial) {
    if (!trial || !failure_with_cause(trial->report, cause)) return false;
    if (limits.under_load && trial->was_healed) return false;
    failing.emplace(index, std::move(*trial));
    return true;
  });
  if (!found) return std::nullopt;
  return Found{*found, std::move(failing.at(*found))};
}

}  // namespace logquake::scenario
