// Runs variants of one scenario in worker processes. No run is done or counted twice.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "commands/advise/run_log.h"
#include "harness/hunt/hunted_run.h"
#include "harness/scenario/remedy.h"
#include "harness/scenario/scenario.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::advice {

/// The address space limit of one worker, as in a hunt.
inline constexpr std::int64_t default_memory_bytes = std::int64_t{2} << 30;

/// Assignments for --set, on top of the scenario.
using Sets = std::vector<std::string>;

struct Observation {
  HuntedRun run;
  std::vector<Symptom> symptoms;
  std::map<std::string, std::int64_t> arrived;  // by flow
  std::vector<Phrase> faults;
  std::vector<int> struck;  // numbers of steps
  Sets sets;
  report::FaultSummary fault_summary{};
  bool has_dead_link = false;
  /// The [[fault]] steps that replace the scenario's own faults, as a document. Empty: no fault.
  std::optional<Value> script{};

  LOGQUAKE_FIELDS(symptoms, arrived, faults, struck, fault_summary, has_dead_link);
};
/// The observations live as long as their Experiments.
using Sample = std::vector<const Observation*>;

/// A run, and the scenario that repeats it.
struct Witness {
  Scenario scenario;
  const Observation* run = nullptr;
};

/// Functions that run return an empty sample if it would exceed the limit, or are interrupted.
class Experiments {
 public:
  /// `goes_on` is asked some times a second, with the runs so far and the present activity.
  using Progress = std::function<bool(std::int64_t runs, const std::string& activity)>;
  Experiments(const Scenario& scenario, int jobs, Progress goes_on);

  /// The scenario with these changes and without `forbid`, which would end a run at its first harm.
  const Result<Scenario>& configuration(const Sets& sets);

  Sample hunt(const Sets& sets, std::uint64_t first_seed, std::int64_t seeds);
  Sample hunt(const Sets& sets, const Sample& seeds);
  /// Those runs with the faults that they had, even if `sets` would draw others.
  Sample repeat(const Sets& sets, const Sample& runs);
  /// One run of that configuration with no fault at all.
  Sample run_without_faults(const Sets& sets, std::uint64_t seed);
  Sample run_one(const Scenario& scenario, std::uint64_t seed);
  /// One run for each script. See Observation::script.
  Sample run_scripts(const Sets& sets, const std::vector<Value>& scripts, std::uint64_t seed);
  Result<Scenario> with_script(const Sets& sets, const Value& script);

  /// Runs the candidates from `next` on, in their order, until one is accepted; `next` is then behind it.
  /// Idle jobs run ahead, but only the runs that were needed count, so `jobs` changes no result.
  std::optional<Witness> first_accepted(
      std::size_t& next, std::size_t end, std::uint64_t seed,
      const std::function<Result<Scenario>(std::size_t)>& candidate,
      const std::function<bool(const Observation&)>& accepts);
  /// The scenario of that run, with its faults and settings written out.
  Result<Scenario> written_out(const Observation& seen);

  void limit_runs(std::int64_t most) { most_runs_ = most, is_exhausted_ = false; }
  /// No run begins once those that count have so many events together.
  void limit_events(std::int64_t most) { most_events_ = most; }
  void limit_memory(std::int64_t bytes) { memory_bytes_ = bytes; }
  /// Runs are taken from the log where it has them, and added to it otherwise.
  void use_log(RunLog* log) { log_ = log; }
  void on_run(std::function<void(const Observation&)> listener) { on_run_ = std::move(listener); }
  void announce(std::string activity) { activity_ = std::move(activity); }
  std::int64_t runs() const { return runs_; }
  std::int64_t configurations() const { return std::ssize(configurations_); }
  bool is_interrupted() const { return is_interrupted_; }
  bool is_stopped() const { return is_interrupted_ || is_exhausted_; }

 private:
  struct Job {
    const Scenario* scenario;
    std::uint64_t seed;
    std::optional<Value> script{};
  };
  Sample rerun(const Sets& sets, const Sample& runs, bool keeps_faults);
  /// Fills `results_`.
  void execute(const std::vector<Job>& jobs);
  Sample perform(const std::vector<Job>& jobs, const Sets& sets);

  const Scenario& scenario_;
  int jobs_;
  Progress goes_on_;
  bool checks_models_;
  std::string activity_;
  std::map<Sets, Result<Scenario>> configurations_;
  std::map<RunKey, Observation> results_;
  std::map<std::pair<RunKey, bool>, Observation> seen_;  // those that count; true: with a script
  std::function<void(const Observation&)> on_run_;
  RunLog* log_ = nullptr;
  std::int64_t runs_ = 0;
  std::int64_t most_runs_ = 0;
  std::int64_t events_ = 0;
  std::int64_t most_events_ = INT64_MAX;
  std::int64_t memory_bytes_ = default_memory_bytes;
  bool is_exhausted_ = false;
  bool is_interrupted_ = false;
};

/// `document` with the assignments, read like `original`. Errors: invalid_argument.
Result<Scenario> variant_of(const Scenario& original, Value document, const Sets& sets);

}  // namespace logquake::scenario::advice
