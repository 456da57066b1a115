#include "harness/run/run_ending.h"

#include <algorithm>
#include <iterator>

#include "harness/run/explanations.h"
#include "harness/run/failure.h"
#include "harness/run/injected_outages.h"
#include "harness/run/missed_steps.h"
#include "harness/scenario/grants.h"
#include "harness/scenario/healing.h"
#include "harness/scenario/program_tables.h"
#include "harness/scenario/run_facts.h"
#include "harness/scenario/step.h"
#include "harness/scenario/stepped_kit.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/injector.h"

namespace logquake::scenario {

void RunEnding::note_not_ready(Duration limit) {
  convergence_.pending = run_.world().pending();
  if (has_failed_program()) {
    auto& first = convergence_.pending.front();
    for (const auto& end : run_.world().dead_ends()) {
      if (end.explains(first)) first.why = end.why;
    }
  }
  run_.doubt(report::DoubtKind::not_checked,
             Phrase("not ready for the workload within {}: {}", limit,
                    pending().empty() ? Phrase("no component reports what it is waiting for")
                                      : pending_line(pending().front())));
}

void RunEnding::note_unsettled(const Pending& missing) { unsettled_ = pending_line(missing); }

void RunEnding::heal_and_check() {
  auto& simulation = run_.simulation();
  auto& world = run_.world();
  const auto healing = run_.begin_healing();
  gone_ = heal(simulation, world, healing_for(run_.scenario().healing, simulation.options().seed),
               healing);
  world.healed(gone_);
  if (!converge()) return;
  if (!world.load_done() && pending().empty())
    convergence_.pending.push_back({Phrase("the workload has not finished"), {}});
  const auto unexplained = explain_pending();
  if (!unexplained.empty() && run_.is_deadlocked()) return;
  run_.set_stop({sim::Stop::Reason::condition, {}});

  simulation.record(PhaseBegan{pending().empty() ? "judging" : "giving-up"});
  if (run_.is_violated()) return;
  has_settled_ = true;
  run_.check_at_end(ending_for(unexplained));
  if (!run_.is_violated() && !unexplained.empty()) give_up(unexplained.front());
  if (!run_.is_violated()) note_missing_work();
}

void RunEnding::measure(RunResult& result) {
  auto& world = run_.world();
  if (run_.is_violated() && !run_.stop().is_crash()) name_known_hazards();
  result.report.flows = world.flows(has_settled_ && !convergence_.is_still_catching_up);
  if (has_settled_) result.report.links = world.links();
  result.timings = report::combined_timings(world.timings(result.report.flows));
  check_availability(result.timings);
  run_.end_film(has_settled_ && !convergence_.is_still_catching_up);
}

report::RunEnd RunEnding::end() const {
  const auto* clients = has_settled_ ? run_.world().steps() : nullptr;
  using Phase = report::RunEnd::Phase;
  const auto& scenario = run_.scenario();
  const auto& stop = run_.stop();
  const int first_drawn = may_miss_faults(scenario.document) ? 0 : sim::next_number(scenario.plan);
  const auto is_drawn = [first_drawn](const auto& fault) { return fault.step >= first_drawn; };
  report::RunEnd end{
      .phase = has_settled_ ? Phase::settled : Phase::cut_short,
      .doubts = run_.doubts(),
      .healed = run_.healing_began().value_or(Instant()),
      .has_drawn_faults = std::ranges::any_of(run_.simulation().injector().struck(), is_drawn),
      .has_gone_nodes = !gone_.empty(),
      .has_failed_program = has_failed_program(),
      .unsettled = unsettled_,
      .has_unused_writer = clients != nullptr && clients->has_unused_writer(),
      .has_failed_step = !stage_.steps_without_effect.empty()};
  if (stop.is_crash()) end.crash = format("{}: {}", name_of(stop.reason), stop.message);
  if (stop.reason == sim::Stop::Reason::max_events)
    end.limit =
        Phrase("the run reached its limit of {} events", run_.simulation().options().max_events);
  for (const auto* found : run_.all_findings()) {
    // A program that cannot run is a doubt of liveness, and the cause of all others.
    const bool is_cause = found->checker() == liveness_checker && has_programs(scenario.document);
    end.doubts.insert(is_cause ? end.doubts.begin() : end.doubts.end(), found->doubts().begin(),
                      found->doubts().end());
  }
  return end;
}

std::vector<Phrase> RunEnding::pending_work() const { return pending_lines(pending()); }

bool RunEnding::converge() {
  const HealedRun healed{
      run_.scenario(), run_.world(), run_.simulation(),
      [this](const auto& done, Duration limit) { return run_.run_until(done, limit); },
      [this] { return run_.stop().reason == sim::Stop::Reason::idle || run_.is_deadlocked(); }};
  auto findings = run_.findings_of(std::string(liveness_checker));
  if (!convergence_.await(healed, run_.request().linger, findings)) return false;
  if (!pending().empty()) return true;
  // Not is_violated(): after a violation by the healing itself, a run that has converged still
  // records its last phase, as the stored fingerprints of such runs expect.
  const bool is_in_time = findings.violations().empty();
  run_.add(std::move(findings));
  return is_in_time;
}

std::vector<Pending> RunEnding::explain_pending() {
  if (pending().empty()) return {};
  auto findings = run_.findings_of(std::string(liveness_checker));
  findings.judge(run_.simulation().now(), sim::EventId());
  auto unexplained = convergence_.explain(run_.world(), findings);
  if (unexplained.size() < pending().size()) run_.add(std::move(findings));
  return unexplained;
}

Ending RunEnding::ending_for(const std::vector<Pending>& unexplained) const {
  const bool is_whole = pending().size() == unexplained.size();
  Ending ending{run_.simulation().now(), is_whole, pending_work(), gone_, {}, convergence_.stalls};
  for (const auto& each : pending()) {
    if (std::ranges::find(unexplained, each.line, &Pending::line) == unexplained.end())
      ending.excused.push_back(each.line);
  }
  return ending;
}

void RunEnding::give_up(const Pending& missing) {
  Findings findings{std::string(liveness_checker)};
  findings.judge(run_.simulation().now(), sim::EventId());
  report_not_converged(missing, convergence_.time_given, run_.world().flows(true), findings);
  run_.add(std::move(findings));
}

void RunEnding::note_missing_work() {
  const auto add = [this](Phrase why) { run_.doubt(report::DoubtKind::no_work, std::move(why)); };
  const auto& scenario = run_.scenario();
  const auto& struck = run_.simulation().injector().struck();
  std::ranges::for_each(stage_.steps_without_effect, add);
  std::ranges::for_each(run_.world().idle(), add);
  if (has_steps(scenario.document) &&
      std::ranges::count(scenario.bans.harms, report::Harm::outage, &report::Ban::harm) > 0)
    run_.doubt(report::DoubtKind::not_checked,
               "--forbid outage cannot check for stalls, because clients are idle between steps");
  if (!run_.world().has_load() && !stage_.was_visited && struck.empty())
    add(Phrase(
        "nothing was tested: {}, and no fault was injected",
        scenario.journal ? Phrase("no client connected") : Phrase("there is no [[workload]]")));
  if (may_miss_faults(scenario.document)) return;
  std::ranges::for_each(
      missed_steps(scenario.plan, run_.simulation().options().seed, struck, run_.missed_faults()),
      add);
}

void RunEnding::name_known_hazards() {
  const auto* hazards = run_.replace_by_known_hazards();
  if (hazards == nullptr || run_.is_violated()) return;
  if (has_settled_) return note_missing_work();
  run_.clear_doubts();
  run_.doubt(report::DoubtKind::not_checked,
             Phrase("the run stopped at a known hazard: {}", hazards->anomalies().front().message));
}

void RunEnding::check_availability(const std::vector<report::Timing>& timings) {
  if (!has_settled_ || run_.is_violated() || has_failed_program()) return;
  const auto now = run_.simulation().now();
  const auto& struck = run_.simulation().injector().struck();
  auto findings = run_.findings_of("availability");
  findings.judge(now, sim::EventId());
  std::vector<report::Anomaly> dead_ends;
  for (const auto* found : run_.all_findings()) {
    if (found->checker() == liveness_checker)
      std::ranges::copy(found->anomalies(), std::back_inserter(dead_ends));
  }
  // Healing undoes a network fault, but not STOP SLAVE or a lost disk. Experiments name the cause then.
  const auto may_last = [this](const sim::StruckFault& fault) {
    const auto* step = sim::find_step(run_.plan(), fault.step);
    return step == nullptr || sim::traits_of(step->what).nature != sim::FaultFamily::network;
  };
  const auto injected = injected_outages(run_.plan(), struck, run_.healing_began().value_or(now));
  auto outages =
      without_waiting(run_.world().outages(timings), injected, run_.scenario().bans, findings);
  for (auto& outage : outages) outage.is_unexplained &= std::ranges::none_of(struck, may_last);
  report_outages(std::move(outages), dead_ends, findings);
  run_.add(std::move(findings));
}

bool RunEnding::has_failed_program() const {
  return std::ranges::find(pending(), Pending::program_failure, &Pending::kind) != pending().end();
}

}  // namespace logquake::scenario
