#include "harness/run/checked_run.h"

#include <algorithm>

#include "harness/document/document_secrets.h"
#include "harness/picture/film.h"
#include "harness/run/explanations.h"
#include "harness/run/provisional_report.h"
#include "harness/run/report_parts.h"
#include "harness/run/report_secrets.h"
#include "harness/run/run_options.h"
#include "harness/scenario/run_facts.h"
#include "harness/scenario/step.h"
#include "sim/base/phrase.h"
#include "sim/injector.h"
#include "sim/trace/step.h"

namespace logquake::scenario {
namespace {

bool has_state(const Scenario& scenario, const RunRequest& request) {
  return has_steps(scenario.document) || !request.invariants.empty();
}

}  // namespace

CheckedRun::CheckedRun(const Scenario& scenario, const RunRequest& request,
                       const sim::Strategy& strategy)
    : scenario_(scenario),
      request_(request),
      secrets_(secrets_of(scenario.document)),
      plan_(plan_for(scenario, request.seed)),
      account_(request.record || has_state(scenario, request)),
      simulation_(simulation_options(scenario, request, strategy)) {
  account_.start_sampling(simulation_);
  if (request.events != nullptr) simulation_.trace().keep_events(*request.events);
  simulation_.trace().subscribe_selective(
      [this](const sim::TraceEvent& event) { check_step(event); });
  if (request.watch) request.watch(simulation_);
  if (request.log) log_run(simulation_, *request.log, secrets_);
  if (request.record) recording_.emplace(simulation_, scenario, request, secrets_);
  simulation_.trace().subscribe_selective(
      [this](const sim::TraceEvent& event) { note_fault(event); });
  for (const auto& factory : scenario.checkers) {
    if (request.checks_models || !factory.checks_only_models)
      checkers_.watchers.push_back({factory.make(), findings_of(factory.name)});
  }
  simulation_.trace().subscribe([this, counts = request.count_facts](const sim::TraceEvent& event) {
    if (counts) fact_counter_.add(*event.type);
    check(event);
  });
}

CheckedRun::~CheckedRun() {
  account_.stop_sampling();
  if (film_) film_->detach();
}

void CheckedRun::build_world() {
  if (std::ranges::any_of(plan_.steps, sim::waits_from_boot))
    simulation_.injector().arm_for_boot(plan_);
  account_.add_monitors(simulation_, *scenario_.setup);
  world_ = scenario_.setup->build(simulation_);
  if (has_state(scenario_, request_))
    state_.emplace(simulation_, *scenario_.setup, account_, request_.invariants);
  if (film_ || request_.record) start_film();
}

void CheckedRun::start_film() {
  if (!film_) {
    const auto keep = [this](const std::string& frame) { (frames_ += frame) += '\n'; };
    film_ = std::make_shared<Film>(Film::Options{.keep = keep, .interval = 1s});
  }
  const auto report_with = [this](std::vector<report::Flow> flows) {
    return provisional_report(scenario_, std::move(flows), account_so_far(), all_findings());
  };
  film_->attach({simulation_, *world_, secrets_,
                 [this] { return account_.values(simulation_.now()); }, report_with});
}

void CheckedRun::end_film(bool has_settled) {
  if (film_) film_->take_last(has_settled);
}

void CheckedRun::begin_load() {
  load_began_ = simulation_.now();
  account_.begin_load(simulation_.now());
  simulation_.record(PhaseBegan{"load"});
  simulation_.injector().arm(plan_);
  world_->start_load();
  checks_invariants_ = !request_.invariants.empty();
  if (film_) film_->take();
}

sim::EventId CheckedRun::begin_healing() {
  healing_began_ = simulation_.now();
  account_.end_load(simulation_.now());
  const auto healing = simulation_.record(PhaseBegan{"healing"});
  simulation_.injector().disarm();
  world_->stop_load();
  return healing;
}

void CheckedRun::advance(Duration limit, const std::function<bool()>& done) {
  if (!film_) return advance_checked(limit, done);
  // A frame shows the end of an instant, so time passes in pieces that end where one is due.
  const auto end = simulation_.now() + limit;
  for (;;) {
    const auto until = std::max(simulation_.now(), std::min(end, film_->next_due()));
    bool is_done = false;
    advance_checked(until - simulation_.now(), [&] {
      is_done = done && done();
      return is_done || std::max(simulation_.now(), film_->next_due()) < until;
    });
    if (is_violated_ || is_done || stop_.reason == sim::Stop::Reason::max_events ||
        (stop_.is_crash() && !is_deadlocked()))
      return;
    if (stop_.reason == sim::Stop::Reason::condition) continue;
    if (simulation_.now() >= film_->next_due()) film_->take_due();
    if (simulation_.now() >= end || simulation_.now() < until) return;
  }
}

void CheckedRun::advance_checked(Duration limit, const std::function<bool()>& done) {
  if (!checks_invariants_ && !done) {
    stop_ = simulation_.run_until([this] { return is_violated_; }, limit);
    return;
  }
  // A condition runs on a task's small stack, so the user's invariants run between two calls.
  const auto end = simulation_.now() + limit;
  const auto has_changed = [this] { return checks_invariants_ && state_->has_unchecked_change(); };
  const auto is_over = [&] { return is_violated_ || (done && done()); };
  do {
    stop_ =
        simulation_.run_until([&] { return is_over() || has_changed(); }, end - simulation_.now());
    if (!is_violated_ && !stop_.is_crash() && has_changed()) is_violated_ = !state_->check_change();
  } while (stop_.reason == sim::Stop::Reason::condition && !is_over());
}

bool CheckedRun::run_until(const std::function<bool()>& done, Duration limit) {
  // Short against any run, and long against the cost of asking `done`.
  constexpr Duration poll_interval = 100ms;
  const auto end = simulation_.now() + limit;
  while (!done() && simulation_.now() < end) {
    advance(std::min<Duration>(poll_interval, end - simulation_.now()));
    if (is_violated_) return false;
    // Servers may wait for ever. The caller knows whether something is still missing.
    if (stop_.reason == sim::Stop::Reason::idle || is_deadlocked()) break;
    if (stop_.is_crash() || stop_.reason == sim::Stop::Reason::max_events) return false;
  }
  return true;
}

Findings CheckedRun::findings_of(std::string checker) const {
  Findings findings(std::move(checker));
  findings.forbid(scenario_.forbidden);
  findings.forbid_harms(scenario_.bans);
  return findings;
}

void CheckedRun::add(Findings findings) {
  is_violated_ = is_violated_ || !findings.violations().empty();
  own_findings_.push_back(std::move(findings));
}

std::vector<const Findings*> CheckedRun::all_findings() const {
  std::vector<const Findings*> all;
  for (const auto& watcher : checkers_.watchers) all.push_back(&watcher.findings);
  if (state_) {
    for (const auto& each : state_->findings()) all.push_back(&each);
  }
  for (const auto& own : own_findings_) all.push_back(&own);
  return all;
}

void CheckedRun::check_at_end(const Ending& ending) {
  for (auto& watcher : checkers_.watchers) {
    watcher.findings.judge(ending.now, sim::EventId());
    watcher.checker->at_end(ending, watcher.findings);
    is_violated_ = is_violated_ || watcher.findings.has_failed();
  }
  if (!is_violated_ && checks_invariants_) is_violated_ = !state_->check_at_end();
}

const Findings* CheckedRun::replace_by_known_hazards() {
  auto hazards = findings_of("known-hazards");
  hazards.judge(simulation_.now(), sim::EventId());
  if (!explain_by_hazards(all_findings(), checkers_, hazards)) return nullptr;
  for (const auto* found : all_findings()) {
    if (!found->violations().empty()) explained_.push_back(found->checker());
  }
  is_violated_ = !hazards.violations().empty();  // the scenario may forbid a hazard
  return &own_findings_.emplace_back(std::move(hazards));
}

void CheckedRun::complete(RunResult& result, const report::RunEnd& end) {
  auto& report = result.report;
  add_simulation(report, simulation_);
  if (world_) report.counts = world_->counts();
  if (world_) report.programs = world_->seen_programs();
  report.faults = fault_log_.faults();
  report.fault_summary = fault_log_.summary();
  add_findings(report, scenario_, all_findings(), explained_);
  store_judgement(report::judge(report, scenario_.bans, end), report);
  if (recording_) recording_->move_into(report);
  report.film = std::move(frames_);
  report.account = std::make_shared<report::Account>(account_.finish(report));
  hide_secrets(report, secrets_);

  result.plan = plan_;
  result.load_began = load_began_;
  result.healing_began = healing_began_;
  result.struck = simulation_.injector().struck();
  for (auto& struck : result.struck) struck.sentence = secrets_.hide(struck.sentence);
  result.healings = std::move(healings_);
  for (const auto& probe : scenario_.kit->probes()) result.probes[std::string(probe.name)] = {};
  for (const auto& [probe, tally] : simulation_.probes()) result.probes[probe] = tally;
  result.fault_counts = fault_log_.counts();
  result.fact_counts = fact_counter_.counts();
}

void CheckedRun::note_fault(const sim::TraceEvent& event) {
  event.subscribe_to<sim::FaultStruck, sim::FaultMissed, sim::FaultHealed>();
  if (const auto* struck = event.as<sim::FaultStruck>())
    fault_log_.add(*struck, event, simulation_);
  if (const auto* missed = event.as<sim::FaultMissed>()) {
    misses_.push_back(*missed);
    // Earlier misses of a session were reported in the reply to `ctl`.
    if (healing_began_ && missed->step >= first_ctl_step_)
      doubt(report::DoubtKind::not_checked, missed->sentence());
  }
  if (const auto* healed = event.as<sim::FaultHealed>(); healed && healed->is_everything)
    healings_.push_back(event.id);
}

void CheckedRun::check(const sim::TraceEvent& event) {
  if (is_violated_) return;
  if (const auto* broken = event.as<sim::ProbeBroken>()) return break_probe(*broken, event);
  is_violated_ = checkers_.deliver(event);
  // The report must show the event that proves the violation.
  if (is_violated_ && recording_) recording_->keep(event);
}

void CheckedRun::check_step(const sim::TraceEvent& event) {
  const auto* shown = event.as<sim::StepShown>();
  if (shown == nullptr) return;
  shown->is_taken = true;
  if (!is_violated_) is_violated_ = checkers_.deliver_step(shown->step);
}

void CheckedRun::break_probe(const sim::ProbeBroken& broken, const sim::TraceEvent& event) {
  Findings findings("probes");
  findings.judge(event.at, event.id);
  findings.violation("", Phrase("{} must always hold: {}", broken.probe, broken.about));
  add(std::move(findings));
}

}  // namespace logquake::scenario
