#include "harness/hunt/stories.h"

#include <map>
#include <vector>

#include "harness/hunt/program_runs.h"
#include "harness/inspect/cited_clauses.h"
#include "harness/inspect/run_directory.h"
#include "harness/process/run_all.h"
#include "harness/run/branch.h"
#include "harness/run/runner.h"
#include "harness/scenario/program_tables.h"
#include "reports/plain_text.h"
#include "reports/text/text_report.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

std::string story_of_failure(const HuntFailure& failure, const Scenario& hunted,
                             const std::string& directory) {
  RunRequest request{.seed = failure.cheapest.seed};
  if (const auto strategy = sim::parse_strategy(failure.cheapest.strategy))
    request.strategy = *strategy;
  request.record = true;
  const auto branch = branch_named(hunted, failure.cheapest.name);
  auto result = rerun_of_hunt(branch ? *branch : hunted, request, directory, failure.cheapest.name);
  result.report.wall = {};  // the same story whoever tells it
  return report::text_report(result.report,
                             {.clauses = cited_clauses(result.report, hunted.catalog)});
}

}  // namespace

std::string story_file(const Campaign& campaign, const HuntFailure& failure) {
  const auto number = campaign.scenarios.size() == 1 ? "" : format("{}-", failure.scenario + 1);
  return format("stories/{}{}-seed-{}.txt", number,
                safe_file_name(campaign.scenarios[failure.scenario].name), failure.cheapest.seed);
}

void tell_stories(HuntReport& report, std::span<const Scenario> scenarios, int jobs,
                  const std::function<bool()>& go_on) {
  std::vector<HuntFailure*> told;
  std::map<std::string, std::size_t> first_of_run;  // several checkers may have failed in one
  for (auto& failure : report.failures) {
    if (told.size() == most_stories) break;
    if (failure.cheapest.events == 0) continue;
    // Its message has the first difference, which one run alone does not show.
    if (failure.verdict == report::Verdict::nondeterministic &&
        has_programs(scenarios[failure.scenario].document))
      continue;
    if (first_of_run.emplace(failure.cheapest.name, told.size()).second) told.push_back(&failure);
  }
  // What is recorded takes room of its own: a failure is told even where hunting it was a squeeze.
  const auto stories = run_all<std::string>(
      {jobs, report.campaign.patience, report.campaign.memory_bytes * 4}, told.size(),
      [&](std::uint64_t number) {
        return story_of_failure(*told[number], scenarios[told[number]->scenario], report.directory);
      },
      {.goes_on = [&go_on](auto) { return go_on(); }});
  for (std::size_t at = 0; at < stories.size(); ++at) {
    // CI jobs print these files.
    if (stories[at]) told[at]->story = report::terminal_escaped(*stories[at]);
  }
  for (auto& failure : report.failures) {
    const auto first = first_of_run.find(failure.cheapest.name);
    if (first != first_of_run.end()) failure.story = told[first->second]->story;
  }
}

}  // namespace logquake::scenario
