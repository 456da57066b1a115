// Runs one scenario with different inputs and faults, in worker processes.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "commands/cli/status_line.h"
#include "harness/process/shared_note.h"
#include "harness/process/worker_pool.h"
#include "harness/programs/real_host.h"
#include "harness/scenario/scenario.h"
#include "reports/run_report.h"
#include "scenarios/effects/plan/effects_file.h"
#include "scenarios/effects/world/effects_world.h"

namespace logquake::scenario::service_test {

using effects::add_once;
using effects::Effect;
using effects::Input;
using effects::Item;
using effects::Observation;
using effects::Sample;
using effects::Step;
using report::Deviation;

struct Trial {
  effects::EffectsPlan plan{};
  sim::FaultPlan faults{};
  Duration length = 1s;  // until the faults heal; all rounds are sent in any case
  std::uint64_t seed = 1;
  std::string strategy = "fifo";
  Duration restart_slot{};  // for a JVM: a time after every single fault
  bool uses_cache =
      true;  // false: the programs really run, also where earlier runs had the same input
  bool has_earlier_clock = true;                 // of a varied plan; otherwise it is a day later
  std::function<void(Value& scenario)> adapt{};  // such as to start a second copy
};

struct TrialResult {
  Observation observation{};
  report::Verdict verdict = report::Verdict::unknown;
  std::vector<Deviation> deviations{};  // that the judge has seen
  std::string checker{};                // another one that is violated, such as by a crash loop
  std::string violation{};              // its message
  std::string doubt{};                  // why the run proves nothing
  bool is_interrupted = false;
  bool has_missed = false;  // a fault found nothing to hit
  Duration length{};
  std::uint64_t fingerprint = 0;
  std::vector<report::SeenProgram> programs{};
  LOGQUAKE_FIELDS(observation, verdict, deviations, checker, violation, doubt, is_interrupted,
                  has_missed, length, fingerprint, programs);
};

class Workbench {
 public:
  /// `scenario` must outlive it. Its workloads, faults and expectations are left out.
  Workbench(const Scenario& scenario, WorkerPool::Options pool);

  /// In their order, for any number of jobs. `what` is shown as progress.
  std::vector<TrialResult> run(const std::vector<Trial>& trials, const std::string& what);
  /// Errors: invalid_argument.
  Result<Scenario> scenario_of(const Trial& trial) const;
  std::optional<Scenario> scenario_of(const Trial& trial, Problems& problems) const;
  /// The seed of the run, which need not be the trial's.
  std::uint64_t seed_of(const Trial& trial) const;
  /// Prints a line at once, while the test goes on.
  void announce(const std::string& news) const { line_.say(masking()(news)); }
  int jobs() const { return job_count_; }
  /// The scenario with the additions so far.
  Value document() const;
  const Scenario& scenario() const { return scenario_; }
  std::string folder() const;
  /// Hides the passwords of the scenario, and of the inputs that were sent.
  std::function<std::string(const std::string&)> masking() const;
  std::int64_t runs() const { return runs_; }

  effects::EffectsFile file;
  std::vector<std::string> created;                // what was added for the programs, as sentences
  std::vector<std::string> printed_errors;         // by the programs, in runs without faults
  std::vector<report::SeenProgram> seen_programs;  // of all runs without faults

 private:
  /// A trial, as it travels to a worker.
  struct Job {
    std::string toml{};
    std::uint64_t seed = 1;
    bool has_faults = false;
    bool uses_cache = true;
    LOGQUAKE_FIELDS(toml, seed, has_faults, uses_cache);
  };

  bool aligns_start_ups(const Trial& trial) const;
  Value document_of(const Trial& trial, Problems& problems) const;
  TrialResult perform(const Job& job) const;

  const Scenario& scenario_;
  decltype(cached_program_hosts()) hosts_ = cached_program_hosts();  // used only in workers
  int job_count_;
  SharedNote jobs_;
  WorkerPool pool_;  // one for the whole test, because start-ups are kept in its workers
  Value base_;
  std::vector<Value> sent_;
  std::int64_t runs_ = 0;
  StatusLine line_;
  std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
};

}  // namespace logquake::scenario::service_test
