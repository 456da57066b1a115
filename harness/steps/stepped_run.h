// A run that its caller drives step by step, in simulated time. See docs/steps.md.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/invariant.h"
#include "harness/scenario/scenario.h"
#include "harness/scenario/step_result.h"
#include "harness/steps/admin_steps.h"
#include "harness/steps/property_tally.h"
#include "reports/run_report.h"

namespace logquake::scenario {

class Film;

struct SteppedRunOptions {
  std::uint64_t seed = 1;
  std::vector<Invariant> invariants{};
  /// As RunRequest::watch.
  std::function<void(sim::Simulation&)> watch{};
  /// Whether the first step waits for a settled platform, unless the scenario has `first-start`.
  bool settles = true;
  /// As RunRequest::film.
  std::shared_ptr<Film> film{};
};

/// What a stepped run of the scenario reads: with the settings that the seed picks, without random
/// faults, and with a list of steps. Errors: invalid_argument.
Result<Value> stepped_document_of(const Scenario& scenario, const SteppedRunOptions& options);

/// It opens no socket and starts no process. A call returns when its step is over.
///
///     SteppedRun run(scenario, {.seed = 7});
///     run.produce("orders", {.key = "a", .value = "hello"});
///     run.kill("leader-of:orders-0");
///     run.wait("isr of orders-0 = 2");
///     EXPECT_EQ(run.finish().verdict, report::Verdict::passed);
class SteppedRun final : public AdminSteps {
 public:
  /// Returns when the platform has settled and the scenario's own `steps`, if any, are done. The random
  /// faults of [faults] are left out: `attack` draws them instead. The scenario's catalog must
  /// outlive the run. Throws std::invalid_argument for a scenario that cannot be stepped.
  explicit SteppedRun(const Scenario& scenario, SteppedRunOptions options = {});
  SteppedRun(SteppedRun&&) noexcept;
  SteppedRun& operator=(SteppedRun&&) noexcept;
  ~SteppedRun() override;

  /// Any step of docs/steps.md, or `attack N`. Once the run has ended every step fails.
  /// Errors: invalid_argument for words that are no step of this scenario; the run is unchanged.
  Result<StepResult> try_step(std::string_view words);
  /// The same, but throws std::invalid_argument.
  StepResult step(std::string_view words) override;

  /// Has the same steps as its run, and begins each with `try`.
  class Trying final : public AdminSteps {
   public:
    explicit Trying(SteppedRun& run) : run_(run) {}
    StepResult step(std::string_view words) override {
      return run_.step("try " + std::string(words));
    }

   private:
    SteppedRun& run_;
  };
  /// Allows the next step to miss: `run.trying().restart("crashed")`.
  Trying trying() { return Trying(*this); }
  /// As the step `work`, but calls in a row are stored as one step. A page calls it for every frame.
  void keep_working(Duration length);
  /// Advances time until `holds`, which is asked every 100 ms. False if `limit` passes first.
  bool wait_until(const std::function<bool(const PlatformState&)>& holds, Duration limit = 2min);

  /// Valid until the next step.
  const PlatformState& state();
  /// Simulated time since the platform was ready.
  Duration now() const;
  /// False after finish(), and once an invariant is violated.
  bool goes_on() const;
  /// The report so far, which changes nothing in the run. Its verdict `passed` is provisional: some
  /// invariants can be checked only after healing. Of a run that has ended it is that of finish().
  report::RunReport report_so_far();
  /// Injects the rest of the current attack, heals all faults, waits for convergence and judges.
  /// Later calls return the same report.
  const report::RunReport& finish();

  /// One step for each thing that the scenario's clients can do: "produce orders", "sql shop".
  std::vector<std::string> client_steps() const;
  /// The steps so far, with each attack as the faults that it has injected. Passwords are masked.
  std::vector<std::string> steps() const;
  /// Of the caller's own steps. Steps that differ only in numbers or values count as one.
  StepOutcomes step_outcomes() const;
  /// Whether the test has read records and then written. Only the test can shrink such steps,
  /// because with other steps it would have written something else.
  bool depends_on_test() const;
  /// What the scenario guesses or leaves out, and its notices.
  report::Covers covers() const;
  /// The scenario with these steps. A run of it with the same options has the same fingerprint.
  Value document() const;
  const SteppedRunOptions& options() const;
  const Catalog& catalog() const;

 private:
  class Driver;
  std::unique_ptr<Driver> driver_;
};

}  // namespace logquake::scenario
