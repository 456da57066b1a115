#include "harness/testing/hunt_passes.h"

#include <cstdio>
#include <filesystem>
#include <optional>

#include "harness/hunt/hunt.h"
#include "harness/hunt/hunt_text.h"
#include "harness/hunt/program_runs.h"
#include "harness/process/usable_processors.h"
#include "harness/run/allow_programs.h"
#include "harness/run/program_preflight.h"
#include "harness/run/replay_command.h"
#include "harness/scenario/program_tables.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

::testing::AssertionResult failed_hunt(const std::string& why) {
  return ::testing::AssertionFailure() << report::terminal_escaped(why);
}

Campaign campaign_of_test(const Scenario& scenario, const HuntPassesOptions& options) {
  Campaign campaign;
  campaign.version = version();
  campaign.binary = hash_of_this_binary();
  campaign.scenarios = {campaign_scenario_of(scenario)};
  campaign.last = options.seeds;
  campaign.until_fail = true;
  campaign.sets = scenario.sets;
  if (has_programs(scenario.document)) campaign.patience = patience_with_programs;
  return campaign;
}

std::string failure_message(const HuntReport& report, const Scenario& scenario) {
  auto text = to_text(report) + report.gave_up;
  if (!report.failures.empty()) text += "\n" + report.failures.front().story;
  if (report.counts.violated + report.counts.crashed == 0) return text;
  return text + format("\nreplay: {0} replay {1}\nshrink: {0} shrink {1}{2}\n",
                       shell_quoted(scenario.catalog->program()), shell_quoted(report.directory),
                       programs_flag(scenario.document));
}

}  // namespace

::testing::AssertionResult hunt_passes(const std::string& scenario_file, const Catalog& catalog,
                                       const HuntPassesOptions& options) {
  if (options.seeds == 0) return failed_hunt("seeds: expected at least 1");
  Problems problems(scenario_file);
  const auto scenario = load_scenario(scenario_file, catalog, {.sets = options.sets}, problems);
  if (!scenario) return failed_hunt(problems.to_text());
  std::optional<AllowPrograms> permission;
  if (has_programs(scenario->document)) {
    if (!options.allow_programs)
      return failed_hunt(programs_refusal(*scenario, "{.allow_programs = true}"));
    if (const auto text = launch_problems(*scenario); !text.empty()) return failed_hunt(text);
    permission.emplace();
  }
  HuntRequest request;
  request.directory = fresh_directory((std::filesystem::current_path() / options.store).string(),
                                      scenario->name + "-hunt");
  request.jobs = options.jobs > 0 ? options.jobs : usable_processors();
  const auto report = hunt(campaign_of_test(*scenario, options), {&*scenario, 1}, request,
                           [](const HuntProgress&) { return true; });
  if (!report) return failed_hunt(report.error().message);
  if (exit_code_of(*report) != 0) return failed_hunt(failure_message(*report, *scenario));
  // A passing hunt may have lost data in a way that the configuration allows.
  const auto summary = report::terminal_escaped(to_text(*report));
  if (!report->counts.outcome.empty()) std::fputs(summary.c_str(), stdout);
  return ::testing::AssertionSuccess() << summary;
}

}  // namespace logquake::scenario
