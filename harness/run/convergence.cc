#include "harness/run/convergence.h"

#include "harness/run/explanations.h"
#include "harness/run/patience.h"
#include "sim/base/phrase.h"
#include "sim/injector.h"

namespace logquake::scenario {
namespace {

// No invariant demands this work, so to wait for it in vain is no finding.
bool finish_work_in_flight(const HealedRun& run) {
  // A session timeout, a request timeout and a rebalance, with Kafka's defaults.
  constexpr Duration usual_timeouts = 90s;
  const auto timeout = run.scenario.setup->longest_timeout();
  const bool had_faults = !run.simulation.injector().struck().empty();
  const auto longest = timeout && had_faults ? timeout->length : Duration{};
  return run.run_until([&run] { return !run.world.has_work_in_flight(); },
                       usual_timeouts + longest);
}

/// What ran on after convergence, such as a periodic job, may be at work just then.
bool await_settled(const HealedRun& run, Instant converged) {
  return run.simulation.now() == converged ||
         run.run_until([&run] { return run.world.is_settled(); }, run.scenario.settle);
}

}  // namespace

bool Convergence::await(const HealedRun& run, Duration linger, Findings& liveness) {
  auto& simulation = run.simulation;
  Patience patience(run.scenario, run.world, simulation.now(),
                    !simulation.injector().struck().empty());
  bool is_done = false;
  const auto look = [&] {
    patience.glance(simulation.now());
    is_done = run.world.load_done() && run.world.is_settled();
    return is_done;
  };
  for (std::optional wait = run.scenario.settle; wait; wait = patience.more_time(pending)) {
    if (!run.run_until(look, *wait)) return false;
    pending = run.world.pending();
    if (is_done || run.is_stuck()) break;
  }
  const auto converged = simulation.now();
  if (is_done && !finish_work_in_flight(run)) return false;
  if (!run.run_until([] { return false; }, linger)) return false;
  if (is_done && !await_settled(run, converged)) return false;
  if (simulation.now() > converged) pending = run.world.pending();
  time_given = patience.time_given();
  stalls = patience.stalls();
  is_still_catching_up = patience.is_still_catching_up();
  liveness.judge(simulation.now(), sim::EventId());
  if (pending.empty()) patience.report_slow_recovery(converged, liveness);
  return true;
}

std::vector<Pending> Convergence::explain(const World& world, Findings& liveness) const {
  auto unexplained = explain_dead_ends(pending, world.dead_ends(), liveness);
  if (!is_still_catching_up || unexplained.empty()) return unexplained;
  liveness.doubt(report::DoubtKind::not_checked,
                 Phrase("still catching up {} after healing: {}", time_given,
                        pending_line(unexplained.front())));
  return {};
}

}  // namespace logquake::scenario
