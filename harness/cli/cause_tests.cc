#include "harness/cli/cause_tests.h"

#include <algorithm>
#include <chrono>

#include "harness/advise/diagnose.h"
#include "harness/advise/questions.h"
#include "harness/cli/interruption.h"
#include "harness/cli/status_line.h"
#include "harness/process/usable_processors.h"
#include "harness/run/branch.h"
#include "harness/run/run_name.h"
#include "harness/scenario/program_tables.h"
#include "harness/scenario/real_servers.h"
#include "reports/judge/causes.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

// A run of programs takes seconds, and one of real servers a minute.
std::int64_t affordable_runs(const Scenario& scenario, std::int64_t events) {
  if (scenario.journal) return 0;
  if (has_real_servers(scenario.document)) return 4;
  if (has_programs(scenario.document)) return 8;
  return std::clamp<std::int64_t>(3'000'000 / std::max<std::int64_t>(events, 1), 8, 80);
}

}  // namespace

void test_causes_of_run(const Scenario& scenario, const sim::Strategy& strategy, Duration time,
                        report::RunReport& report) {
  auto harms = report::untraced_harms(report);
  if (std::ranges::count(report.violations, "availability", &report::Violation::checker) > 0)
    harms.emplace_back("outage");  // a forbidden one
  if (harms.empty() || report.verdict == report::Verdict::crashed ||
      report.verdict == report::Verdict::nondeterministic)
    return;

  StatusLine line;
  const auto start = std::chrono::steady_clock::now();
  const auto progress = [&](std::int64_t runs, const std::string&) {
    const Duration elapsed = std::chrono::steady_clock::now() - start;
    line.show(elapsed, [&] {
      return format("testing the cause of the {}, run {}; --no-experiments skips this",
                    harms.front(), runs);
    });
    return elapsed < time;
  };
  report.experiments =
      advice::diagnose(scenario, {.seed = report.seed,
                                  .strategy = strategy,
                                  .harms = harms,
                                  .most_runs = affordable_runs(scenario, report.events),
                                  .tries_settings = !has_programs(scenario.document),
                                  .jobs = usable_processors(),
                                  .memory_bytes = 0,  // that of this process applies
                                  .progress = progress});
  line.end();

  const auto is_open = [](const report::Diagnosis& each) { return each.evidence != "tested"; };
  if (report.experiments.empty() || std::ranges::any_of(report.experiments, is_open)) return;
  for (auto& anomaly : report.anomalies) {
    if (anomaly.entry == "run.unknown") anomaly.allowed_by = "cause tested";
  }
}

std::vector<report::Diagnosis> test_causes_of_hunt(const HuntReport& hunt,
                                                   std::span<const Scenario> scenarios, int jobs) {
  std::vector<report::Diagnosis> all;
  for (std::size_t at = 0; at < scenarios.size() && hunt.counts.nondeterministic == 0; ++at) {
    for (const auto& [harm, example] : hunt.summaries[at].first_untraced) {
      const auto name = parse_run_name(example.name);
      if (!name || std::ranges::count(all, harm, &report::Diagnosis::harm) > 0) continue;
      const auto branch = branch_named(scenarios[at], example.name);
      const auto& scenario = branch ? *branch : scenarios[at];

      auto found = advice::diagnose(
          scenario,
          {.seed = name->seed,
           .strategy = name->strategy,
           .harms = {harm},
           .most_runs = std::min<std::int64_t>(
               30, affordable_runs(scenario, hunt.events / hunt.counts.runs)),
           .tries_settings = false,
           .jobs = jobs,
           .memory_bytes = hunt.campaign.memory_bytes,
           .progress = [](std::int64_t, const std::string&) { return !Interruption::has_come(); }});
      if (!found.empty()) all.push_back(std::move(found.front()));
    }
  }
  return all;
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
