// The simulation of one run with its platform and checkers. It lets time pass until a checker finds
// a violation, and collects what the report needs. open_run.cc and run_ending.cc drive it.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "harness/account/run_account.h"
#include "harness/process/watched_simulation.h"
#include "harness/run/checker_dispatch.h"
#include "harness/run/fact_counter.h"
#include "harness/run/fault_log.h"
#include "harness/run/run_recording.h"
#include "harness/run/runner.h"
#include "harness/run/state_reader.h"
#include "reports/judge/judge.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

class CheckedRun {
 public:
  /// The scenario and the request must outlive this.
  CheckedRun(const Scenario& scenario, const RunRequest& request, const sim::Strategy& strategy);

  ~CheckedRun();

  const Scenario& scenario() const { return scenario_; }
  const RunRequest& request() const { return request_; }
  sim::FaultPlan& plan() { return plan_; }
  sim::Simulation& simulation() { return simulation_; }
  /// Only after build_world().
  World& world() { return *world_; }
  const PlatformState& state() { return state_.value().state(); }

  report::Account account_so_far() const { return account_.so_far(simulation_.now()); }

  void build_world();
  /// Arms the faults and the request's invariants, and starts the workload.
  void begin_load();
  /// Stops faults and workload. Returns the event that begins the phase.
  sim::EventId begin_healing();
  const std::optional<Instant>& healing_began() const { return healing_began_; }

  /// Lets `limit` pass, unless an invariant is violated or `done`, which may be empty, holds first.
  void advance(Duration limit, const std::function<bool()>& done = {});
  /// Runs until `done` holds, `limit` is over or nothing can happen any more. False if a violation,
  /// a crash or the limit of events has ended the run.
  bool run_until(const std::function<bool()>& done, Duration limit);
  /// Why time stopped passing.
  const sim::Stop& stop() const { return stop_; }
  void set_stop(sim::Stop stop) { stop_ = std::move(stop); }
  bool is_deadlocked() const { return stop_.reason == sim::Stop::Reason::deadlock; }

  bool is_violated() const { return is_violated_; }
  /// Empty findings of one of the runner's own checks, with the scenario's bans.
  Findings findings_of(std::string checker) const;
  /// A violation among them fails the run.
  void add(Findings findings);
  /// Those of the checkers, of the request's invariants, and the runner's own.
  std::vector<const Findings*> all_findings() const;
  void check_at_end(const Ending& ending);
  /// Replaces all violations by the known hazards that explain them, and returns those. Null, and
  /// nothing changes, if one violation has no such explanation.
  const Findings* replace_by_known_hazards();

  void doubt(report::DoubtKind kind, Phrase why) { doubts_.push_back({kind, std::move(why)}); }
  void clear_doubts() { doubts_.clear(); }
  const std::vector<report::Doubt>& doubts() const { return doubts_; }
  const std::vector<sim::FaultMissed>& missed_faults() const { return misses_; }

  /// Takes the last frame of a filmed run.
  void end_film(bool has_settled);
  /// Adds what was collected to `result`, and judges it. Call it once.
  void complete(RunResult& result, const report::RunEnd& end);

 private:
  void start_film();
  void advance_checked(Duration limit, const std::function<bool()>& done);
  void note_fault(const sim::TraceEvent& event);
  void check(const sim::TraceEvent& event);
  void check_step(const sim::TraceEvent& event);
  void break_probe(const sim::ProbeBroken& broken, const sim::TraceEvent& event);

  const Scenario& scenario_;
  const RunRequest& request_;
  report::Secrets secrets_;
  sim::FaultPlan plan_;
  const int first_ctl_step_ = sim::next_number(plan_);
  CheckerDispatch checkers_;
  std::vector<Findings> own_findings_;
  std::vector<std::string> explained_;  // checkers whose violations are known hazards
  FaultLog fault_log_{plan_};
  std::vector<sim::FaultMissed> misses_;
  std::vector<sim::EventId> healings_;
  std::vector<report::Doubt> doubts_;
  FactCounter fact_counter_;
  std::optional<Instant> load_began_;
  std::optional<Instant> healing_began_;
  bool is_violated_ = false;
  bool checks_invariants_ = false;
  sim::Stop stop_{sim::Stop::Reason::condition, {}};
  RunAccount account_;
  sim::Simulation simulation_;
  WatchedSimulation watched_{simulation_};
  std::optional<RunRecording> recording_;
  std::unique_ptr<World> world_;  // dies before the simulation
  std::optional<StateReader> state_;
  std::shared_ptr<Film> film_ = request_.film;
  std::string frames_;  // of the film that a recorded run makes for its report
};

}  // namespace logquake::scenario
