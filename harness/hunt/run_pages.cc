#include "harness/hunt/run_pages.h"

#include <algorithm>

#include "harness/hunt/comparison.h"
#include "harness/hunt/program_runs.h"
#include "harness/inspect/cited_clauses.h"
#include "harness/inspect/stored_files.h"
#include "harness/process/run_all.h"
#include "harness/run/branch.h"
#include "reports/html/html_report.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

struct PagedRun {
  std::size_t rank = 0;  // among the notable runs of its scenario
  std::size_t scenario = 0;
  ExampleRun run;
};

std::vector<PagedRun> runs_with_pages(const HuntReport& report) {
  std::vector<PagedRun> runs;
  for (std::size_t at = 0; at < report.summaries.size(); ++at) {
    std::size_t rank = 0;
    for (auto& notable : notable_runs(report.summaries[at])) {
      // Without a fingerprint its process died or hung, and would again.
      if (notable.run.fingerprint != 0) runs.push_back({rank++, at, std::move(notable.run)});
    }
  }
  std::ranges::stable_sort(runs, {}, &PagedRun::rank);
  runs.resize(std::min(runs.size(), most_run_pages));
  return runs;
}

struct Repetition {
  std::string
      page{};  // empty where this build does not repeat the run, as after resuming another build's hunt
  std::string failure{};  // see HuntReport::late_failures
  LOGQUAKE_FIELDS(page, failure);
};

Repetition repeat_example(const Scenario& scenario, const ExampleRun& example,
                          const HuntReport& hunt) {
  const auto name = parse_run_name(example.name);
  if (!name) return {};
  RunRequest request{.seed = name->seed, .strategy = name->strategy, .record = true};
  const auto branch = branch_named(scenario, example.name);
  auto repeated =
      rerun_of_hunt(branch ? *branch : scenario, request, hunt.directory, example.name).report;
  Repetition result;
  if (!hunt.campaign.checks_models && example.has_passed && is_failure(repeated.verdict)) {
    result.failure = format("with all checkers, seed {} is {}; reproduce: {}", example.seed,
                            report::headline_of(repeated), repeated.replay_command);
  } else if (repeated.fingerprint != example.fingerprint) {
    return {};
  }
  repeated.wall = {};  // the same page whichever shard writes it
  result.page = report::html_page(repeated, cited_clauses(repeated, scenario.catalog), {},
                                  report::PageSize::small);
  return result;
}

}  // namespace

std::string run_page_file(const ExampleRun& run) {
  return format("stories/run-seed-{}-{}.html", run.seed,
                report::hex(hash64(run.name)).substr(0, 8));
}

void make_run_pages(HuntReport& report, std::span<const Scenario> scenarios, int jobs,
                    const std::function<bool()>& go_on) {
  // A repetition of such a run proves nothing, and its page would say "passed".
  if (report.counts.nondeterministic > 0) return;
  const auto runs = runs_with_pages(report);
  auto pages = run_all<Repetition>(
      {jobs, report.campaign.patience, report.campaign.memory_bytes * 4}, runs.size(),
      [&](std::uint64_t number) {
        return repeat_example(scenarios[runs[number].scenario], runs[number].run, report);
      },
      {.goes_on = [&go_on](auto) { return go_on(); }});
  for (std::size_t at = 0; at < pages.size(); ++at) {
    if (!pages[at] || pages[at]->page.empty()) continue;
    report.run_pages[run_page_file(runs[at].run)] = std::move(pages[at]->page);
    if (!pages[at]->failure.empty()) report.late_failures.push_back(pages[at]->failure);
  }
}

void find_run_pages(HuntReport& report, const std::string& directory) {
  for (const auto& each : runs_with_pages(report)) {
    const auto file = run_page_file(each.run);
    if (auto page = read_stored_file(directory, file)) report.run_pages[file] = std::move(*page);
  }
}

}  // namespace logquake::scenario
