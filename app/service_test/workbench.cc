#include "app/service_test/workbench.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "app/service_test/speed_defaults.h"
#include "commands/cli/interruption.h"
#include "harness/document/document.h"
#include "harness/document/document_secrets.h"
#include "harness/document/patterns.h"
#include "harness/process/run_all.h"
#include "harness/run/allow_programs.h"
#include "harness/run/runner.h"
#include "harness/scenario/fault_writer.h"
#include "harness/scenario/tls_table.h"
#include "harness/scenario/without_bans.h"
#include "reports/judge/judge.h"
#include "reports/plain_text.h"
#include "scenarios/user_programs/plan/program_paths.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::service_test {

namespace {

/// The date and each part of the time differ. An earlier one keeps a token in a sample from expiring.
std::string other_start(const Scenario& scenario, bool is_earlier) {
  using namespace std::chrono;
  const auto usual = scenario.start.value_or(sim::Options().start).time_since_epoch();
  const seconds shift = 7h + 17min + 39s + days(is_earlier ? 401 : 1);
  const sys_seconds start(
      std::max(floor<seconds>(usual) + (is_earlier ? -shift : shift), seconds(days(1))));
  const year_month_day date(floor<days>(start));
  const hh_mm_ss time(start - floor<days>(start));
  return format("{}-{:02}-{:02}T{:02}:{:02}:{:02}Z", static_cast<int>(date.year()),
                static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()),
                time.hours().count(), time.minutes().count(), time.seconds().count());
}

}  // namespace

Workbench::Workbench(const Scenario& scenario, WorkerPool::Options pool)
    : scenario_(scenario),
      job_count_(pool.jobs),
      pool_(pool,
            [this](std::uint64_t number) {
              return packed(perform(unpacked<std::vector<Job>>(jobs_.read()).value().at(number)));
            }),
      base_(scenario.document) {
  // Waiting for the snapshots' processes makes their CPU time count, as in `time logquake test`.
  pool_.keep_workers([this] { hosts_ = nullptr; });
  for (const auto* key :
       {"workload", "fault", "faults", "expect", "swarm", "healing", "settle", "probes", "test"})
    base_.remove(key);
  // The effects judge lost data here, because the user may have accepted an outcome.
  base_ = without_bans(std::move(base_));
}

std::string Workbench::folder() const {
  return std::filesystem::absolute(scenario_.asked_for).lexically_normal().parent_path();
}

Value Workbench::document() const {
  auto document = base_;
  Problems ignored(scenario_.asked_for);
  effects::apply_effects_file(file, document, ignored);
  return document;
}

std::function<std::string(const std::string&)> Workbench::masking() const {
  auto all = document();
  all.set("sent", Value::of_list(sent_));
  return [secrets = secrets_of(all)](const std::string& text) {
    return report::readable(secrets.hide(text));
  };
}

Result<Scenario> Workbench::scenario_of(const Trial& trial) const {
  Problems problems(scenario_.asked_for);
  auto read = scenario_of(trial, problems);
  if (!read) return Error{ErrorCode::invalid_argument, problems.to_text()};
  return std::move(*read);
}

std::optional<Scenario> Workbench::scenario_of(const Trial& trial, Problems& problems) const {
  return read_scenario(document_of(trial, problems), scenario_.asked_for, *scenario_.catalog, {},
                       problems);
}

// The second run of learning is meant to differ in everything.
bool Workbench::aligns_start_ups(const Trial& trial) const {
  return !trial.plan.is_varied && starts_jvm(base_);
}

std::uint64_t Workbench::seed_of(const Trial& trial) const {
  return aligns_start_ups(trial) ? 1 : trial.seed;
}

Value Workbench::document_of(const Trial& trial, Problems& problems) const {
  auto document = base_;
  effects::EffectsFile own{trial.plan, file.additions};
  own.plan.consumers = file.plan.consumers;
  effects::apply_effects_file(own, document, problems);
  resolve_program_paths(document, scenario_.asked_for);
  std::ranges::for_each(document.find("program")->elements(), add_speed_defaults);
  if (trial.adapt) trial.adapt(document);
  document.set("length", Value::of_text(logquake::to_text(trial.length)));
  document.set("strategy", Value::of_text(trial.strategy));
  if (aligns_start_ups(trial)) align_start_ups(document, trial.restart_slot);
  // The user's own certificates were not valid a year earlier.
  const bool is_earlier =
      trial.has_earlier_clock && tls_files_of(document, {}).value_or(TlsFiles()) == TlsFiles();
  if (trial.plan.is_varied)
    document.set("start", Value::of_text(other_start(scenario_, is_earlier)));
  if (!trial.faults.steps.empty())
    document.set("fault", *scenario::to_value(trial.faults).find("fault"));
  return document;
}

TrialResult Workbench::perform(const Job& job) const {
  Problems problems(scenario_.asked_for);
  auto document = parse_document(job.toml, problems);
  const auto own = document ? read_scenario(std::move(*document), scenario_.asked_for,
                                            *scenario_.catalog, {}, problems)
                            : std::nullopt;
  if (!own) return {.doubt = problems.to_text()};
  const AllowPrograms permission([&] { return hosts_(job.uses_cache); });
  std::shared_ptr<const Observation> seen;
  TrialResult result;
  const auto watch = [&](sim::Simulation& simulation) {
    seen = effects::observation_of(simulation);
    simulation.trace().subscribe([&result](const sim::TraceEvent& event) {
      result.has_missed |= event.as<sim::FaultMissed>() != nullptr;
    });
  };
  const auto report = scenario::run(*own, {.seed = job.seed, .watch = watch}).report;
  result.observation = *seen;
  result.verdict = report.verdict;
  if (report.deviations) result.deviations = report.deviations->all;
  result.length = report.simulated;
  result.fingerprint = report.fingerprint;
  if (!job.has_faults) result.programs = report.programs;
  // A consumer that an input waits for is a dead link too, and still one bug.
  const bool is_stuck =
      std::ranges::count(result.deviations, Deviation::Kind::stuck, &Deviation::kind) > 0;
  for (const auto& each : report.violations) {
    if (each.checker == report::effects_checker || !result.checker.empty() ||
        (is_stuck && each.checker == report::dead_link_checker))
      continue;
    result.checker = each.checker;
    result.violation = each.message;
  }
  if (report.verdict != report::Verdict::passed && report.verdict != report::Verdict::violated &&
      report.doubts.empty())
    result.doubt = report.stop;
  // One kind of input need not reach every program, and while learning no effect is known.
  for (std::size_t at = 0; at < report.doubts.size() && result.doubt.empty(); ++at) {
    const bool is_idle =
        at < report.doubt_kinds.size() && report.doubt_kinds[at] == report::DoubtKind::no_work;
    if (!is_idle) result.doubt = report.doubts[at];
  }
  return result;
}

std::vector<TrialResult> Workbench::run(const std::vector<Trial>& trials, const std::string& what) {
  std::vector<TrialResult> results(trials.size(), {.doubt = "interrupted", .is_interrupted = true});
  if (trials.empty() || Interruption::has_come()) return results;
  for (const auto& input : trials.front().plan.inputs)
    sent_.push_back(effects::to_value(Input{input.sample}));
  std::vector<Job> jobs;
  for (const auto& trial : trials) {
    Problems problems(scenario_.asked_for);
    jobs.push_back({to_toml(document_of(trial, problems)), seed_of(trial),
                    !trial.faults.steps.empty(), trial.uses_cache});
  }
  jobs_.write(packed(jobs));
  const auto shows_progress = [&](std::size_t done) {
    const Duration elapsed = std::chrono::steady_clock::now() - began_;
    line_.show(elapsed, [&] {
      return format("{}, {}{}", clock_text(elapsed), report::readable(what),
                    trials.size() > 1 ? format(": {} of {} runs", done, trials.size()) : "");
    });
    return !Interruption::has_come();
  };
  auto finished = run_all<TrialResult>(pool_, jobs.size(), {.goes_on = shows_progress});
  for (std::size_t at = 0; at < finished.size(); ++at)
    results[at] = finished[at]
                      ? std::move(*finished[at])
                      : TrialResult{.doubt = "a run has crashed: " + finished[at].error().message};
  runs_ += std::ssize(finished);
  line_.end();
  for (const auto& result : results)
    seen_programs.insert(seen_programs.end(), result.programs.begin(), result.programs.end());
  return results;
}

}  // namespace logquake::scenario::service_test
