// The phases after the workload: heals all faults, waits for convergence and runs the final checks.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "harness/run/checked_run.h"
#include "harness/run/convergence.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

/// What a journal or steps did in place of a workload.
struct StageUse {
  bool was_visited = false;  // by a client from outside
  std::vector<std::string> steps_without_effect;
};

class RunEnding {
 public:
  /// Both must outlive this.
  RunEnding(CheckedRun& run, const StageUse& stage) : run_(run), stage_(stage) {}

  /// Ends a run whose platform did not start within `limit`. That is a doubt, and no violation,
  /// because no fault or workload has begun.
  void note_not_ready(Duration limit);
  /// Notes that the workload starts although the platform has not settled.
  void note_unsettled(const Pending& missing);
  /// Only for a run whose workload ended without a violation or crash.
  void heal_and_check();
  /// For every run: names known hazards, measures the data flows and checks availability.
  void measure(RunResult& result);

  report::RunEnd end() const;
  /// What had not finished when the run ended, a line each.
  std::vector<Phrase> pending_work() const;

 private:
  const std::vector<Pending>& pending() const { return convergence_.pending; }
  /// False if the run has ended by itself.
  bool converge();
  /// Reports what is pending for a known reason as excused anomalies, and returns the rest.
  std::vector<Pending> explain_pending();
  Ending ending_for(const std::vector<Pending>& unexplained) const;
  void give_up(const Pending& missing);
  /// Reports the workloads and scripted faults that did nothing.
  void note_missing_work();
  void name_known_hazards();
  void check_availability(const std::vector<report::Timing>& timings);
  bool has_failed_program() const;

  CheckedRun& run_;
  const StageUse& stage_;
  Convergence convergence_;
  Phrase unsettled_;
  std::set<std::string> gone_;  // machines that never come back
  bool has_settled_ = false;    // the time to converge is over
};

}  // namespace logquake::scenario
