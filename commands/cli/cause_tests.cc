#include "commands/cli/cause_tests.h"

#include <algorithm>
#include <chrono>

#include "commands/advise/diagnose.h"
#include "commands/advise/questions.h"
#include "commands/advise/symptoms.h"
#include "commands/cli/interruption.h"
#include "commands/cli/status_line.h"
#include "harness/process/usable_processors.h"
#include "harness/run/branch.h"
#include "harness/run/run_name.h"
#include "harness/scenario/program_tables.h"
#include "harness/scenario/real_servers.h"
#include "reports/judge/main_harms.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

bool is_costly(const Scenario& scenario) {
  return has_real_servers(scenario.document) || has_programs(scenario.document);
}

// A run of programs takes seconds, and one of real servers a minute.
std::int64_t affordable_runs(const Scenario& scenario) {
  if (scenario.journal) return 0;
  if (has_real_servers(scenario.document)) return 4;
  return has_programs(scenario.document) ? 8 : 80;
}

// A run with its trace and its page costs twice a plain one, so this is ten times that.
// Nobody minds the two seconds of the lower bound.
std::int64_t affordable_events(std::int64_t events) {
  return std::max<std::int64_t>(20 * events, 500'000);
}

/// What the experiments watch. A dead link without a known cause is known only by its violation.
std::optional<Symptom> subject_of(const report::MainHarm& harm) {
  if (harm.dead_link != nullptr && harm.dead_link->allowed_by.empty() &&
      harm.violation != nullptr && !harm.violation->forbidden)
    return advice::symptom_of(*harm.violation);
  if (harm.findings.empty()) return std::nullopt;
  return advice::symptom_of(harm.findings.front());
}

}  // namespace

void test_worst_harm(const Scenario& scenario, const sim::Strategy& strategy, Duration time,
                     report::RunReport& report) {
  const auto harms = report::main_harms(report);
  const auto subject = harms.empty() ? std::nullopt : subject_of(harms.front());
  if (!subject || report.verdict == report::Verdict::crashed ||
      report.verdict == report::Verdict::nondeterministic ||
      (advice::is_traced(*subject) && (is_costly(scenario) || !report.defects.empty())))
    return;

  const auto& harm = harms.front().kind;
  StatusLine line;
  const auto start = std::chrono::steady_clock::now();
  const auto progress = [&](std::int64_t runs, const std::string&) {
    const Duration elapsed = std::chrono::steady_clock::now() - start;
    line.show(elapsed, [&] {
      return format("testing the cause of the {}, run {}; --no-experiments skips this",
                    name_of(harm), runs);
    });
    return elapsed < time;
  };
  const auto tested =
      advice::diagnose(scenario, {.seed = report.seed,
                                  .strategy = strategy,
                                  .harm = harm,
                                  .subject = subject,
                                  .most_runs = affordable_runs(scenario),
                                  .most_events = affordable_events(report.events),
                                  .tries_settings = !has_programs(scenario.document),
                                  .jobs = usable_processors(),
                                  .memory_bytes = 0,  // that of this process applies
                                  .progress = progress});
  line.end();
  if (!tested) return;
  if (!tested->action.empty()) report.actions[harm] = tested->action;
  const bool is_tested = tested->diagnosis.evidence == report::CauseEvidence::tested;
  if (is_tested || !advice::is_traced(*subject)) report.experiments = {tested->diagnosis};
  for (auto& anomaly : report.anomalies) {
    if (is_tested && harm == report::HarmKind::outage && anomaly.entry == "run.unknown")
      anomaly.allowed_by = Phrase("cause tested");
  }
}

std::vector<report::Diagnosis> test_cause_of_failure(const HuntReport& hunt,
                                                     std::span<const Scenario> scenarios,
                                                     int jobs) {
  for (std::size_t at = 0; at < scenarios.size() && hunt.counts.nondeterministic == 0; ++at) {
    const auto& failing = hunt.summaries[at].first_untraced_failure;
    const auto name = failing ? parse_run_name(failing->run.name) : Error{ErrorCode::not_found, ""};
    if (!name) continue;
    const auto branch = branch_named(scenarios[at], failing->run.name);
    const auto& scenario = branch ? *branch : scenarios[at];
    const auto tested = advice::diagnose(
        scenario,
        {.seed = name->seed,
         .strategy = name->strategy,
         .harm = failing->harm,
         .most_runs = affordable_runs(scenario),
         .most_events = affordable_events(hunt.events / hunt.counts.runs),
         .tries_settings = false,
         .jobs = jobs,
         .memory_bytes = hunt.campaign.memory_bytes,
         .progress = [](std::int64_t, const std::string&) { return !Interruption::has_come(); }});
    if (tested) return {tested->diagnosis};
  }
  return {};
}

std::vector<report::Question> test_guesses_of_hunt(const HuntReport& hunt,
                                                   std::span<const Scenario> scenarios, int jobs) {
  std::vector<report::Question> all;
  for (std::size_t at = 0; at < scenarios.size(); ++at) {
    if (!hunt.campaign.scenarios[at].varied.empty())
      continue;  // the user has chosen the alternatives
    advice::Experiments experiments(scenarios[at], jobs, [](std::int64_t, const std::string&) {
      return !Interruption::has_come();
    });
    experiments.limit_memory(hunt.campaign.memory_bytes);
    std::ranges::move(advice::questions_about(scenarios[at], experiments, hunt.campaign.first,
                                              hunt.scenarios[at].runs),
                      std::back_inserter(all));
  }
  return all;
}

}  // namespace logquake::scenario
