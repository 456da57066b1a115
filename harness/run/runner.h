// One run of a scenario: safety under faults first, then healing, then liveness within bounded
// time.
#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "harness/run/replay_command.h"
#include "harness/run/run_name.h"
#include "harness/run/seed_choices.h"
#include "harness/scenario/invariant.h"
#include "harness/scenario/scenario.h"
#include "reports/run_report.h"
#include "sim/base/phrase.h"
#include "sim/fault.h"
#include "sim/injector.h"
#include "sim/simulation.h"

namespace logquake::scenario {

class Film;
class Stage;

struct RunRequest {
  std::uint64_t seed = 1;
  std::optional<sim::Strategy> strategy;   // default: strategy_for()
  bool record = false;                     // keep facts; hunts keep none
  sim::Level keep = sim::Level::debug;     // the least level that is kept when recording
  std::optional<sim::Level> log;           // prints facts from this level on, as they are stated
  std::optional<std::uint8_t> stack_fill;  // what new stacks hold: see sim::Options
  sim::EventLog* events = nullptr;         // keeps every event of the kernel
  bool count_facts = false;                // fills RunResult::fact_counts
  // Called before anything happens: whoever subscribes there sees each fact before checkers and
  // recorders do. It looks and changes nothing.
  std::function<void(sim::Simulation&)> watch;
  sim::SpareStacks* spare_stacks = nullptr;  // saves work where one run follows the other
  /// Are told each fact and message that is recorded, as it comes.
  std::function<void(const sim::RecordedFact&)> on_fact{};
  std::function<void(const sim::RecordedMessage&)> on_message{};
  /// Of more facts below level info, and of more messages, the report has the last ones only: for
  /// runs that are written down while they run. See RunReport::whole_since.
  std::size_t most_kept = std::numeric_limits<std::size_t>::max();
  /// Of a scenario with a journal: lets time pass and the outside in, in the journal's place. The
  /// load is over when it returns.
  std::function<void(Stage&)> host{};
  /// Keeps the run going so much longer before it is judged. That must not change the result.
  Duration linger{};
  /// Checked beside the scenario's checkers. They do not change the run.
  std::vector<Invariant> invariants{};
  /// False: leaves out the checkers that only look for bugs of the models. The run stays the same.
  bool checks_models = true;
  /// Draws the run while it lasts. A recorded run without a film gets one for its report.
  std::shared_ptr<Film> film{};
};

struct RunResult {
  report::RunReport report;
  sim::FaultPlan plan;                   // what was armed: the scenario's steps and the seed's own
  std::vector<sim::StruckFault> struck;  // those of them that struck
  std::optional<Instant> load_began;     // nothing where the run never came so far
  std::optional<Instant> healing_began;
  std::map<std::string, sim::ProbeTally> probes;  // of the kit's catalogue, hit or not
  /// How often each kind of fault struck, zero for those of the plan that never did.
  std::map<std::string, std::int64_t> fault_counts;
  std::map<std::string, std::int64_t> fact_counts;  // by kind, where asked for
  std::vector<sim::EventId> healings{};             // the facts that say that everything heals
  std::vector<report::Timing> timings{};            // latency and unavailable time
};

/// Runs from beginning to end, in this process. The same (scenario, seed, strategy) gives the same
/// fingerprint on every machine; only `wall` differs.
RunResult run(const Scenario& scenario, const RunRequest& request);

/// The report of a run whose process died or never ended: no facts, the verdict crashed, and why.
report::RunReport report_of_dead_run(const Scenario& scenario, std::uint64_t seed,
                                     const sim::Strategy& strategy, Phrase why);

/// The version of logquake, "0.1.0".
std::string_view version();

}  // namespace logquake::scenario
