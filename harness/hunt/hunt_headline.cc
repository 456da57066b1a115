#include "harness/hunt/hunt_headline.h"

#include <algorithm>

#include "reports/judge/causes.h"
#include "reports/outcome.h"
#include "reports/plain_text.h"
#include "reports/unrun_code.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

std::vector<std::string> verdict_lines(const HuntReport& report) {
  const int code = exit_code_of(report);
  const auto& counts = report.counts;
  const auto tally = format("of {} runs {}", counts.runs, verdict_counts_text(counts));
  if (code == 0 && !counts.outcome.empty())
    return {report::passed_text(counts.outcome, counts.runs), tally};
  return {format("{}{}: {}", report.interrupted ? "INTERRUPTED, " : "",
                 code == 0   ? "PASSED"
                 : code == 2 ? "UNKNOWN"
                             : "FAILED",
                 tally)};
}

/// " 9 of 108 acknowledged records were lost ...", of the first run with that harm.
std::string first_run_text(const HuntReport& report, const report::HarmTotal& total) {
  for (const auto& summary : report.summaries) {
    const auto told = summary.explanations.find(total.harm);
    if (told == summary.explanations.end() ||
        summary.first_harmed.at(total.harm).seed != total.first_seed)
      continue;
    return report::without_middle(
        report::readable(format(": {} {}", told->second.what, told->second.why)), 300);
  }
  return {};
}

/// Adds the most frequent one of all scenarios.
void add_recurrence(const HuntReport& report, std::map<std::string, Recurrence> RunSummary::*kind,
                    std::string_view label, std::vector<std::string>& lines) {
  const Recurrence* first = nullptr;
  std::int64_t kinds = 0;
  for (const auto& summary : report.summaries) {
    for (const auto& [key, each] : summary.*kind) {
      ++kinds;
      if (first == nullptr || each.runs > first->runs) first = &each;
    }
  }
  if (first == nullptr) return;
  lines.push_back(
      format("{} in {}, as in seed {}: {}{}", label, report::counted(first->runs, "run"),
             first->first_seed, report::without_middle(report::readable(first->sentence), 160),
             kinds > 1 ? format(" …and {}", report::counted(kinds - 1, "rarer kind")) : ""));
}

/// The command that tests a cause which no experiment of the hunt has tested.
std::string untested_cause_text(const HuntReport& report) {
  for (const auto& summary : report.summaries) {
    for (const auto& [harm, run] : summary.first_untraced) {
      if (std::ranges::count(report.causes, harm, &report::Diagnosis::harm) == 0)
        return format("to test the cause of the {}: {}", name_of(harm), run.command);
    }
  }
  return {};
}

}  // namespace

std::string verdict_counts_text(const VerdictCounts& counts) {
  return format("{} passed, {} violated, {} crashed, {} unknown{}, {} nondeterministic",
                counts.passed, counts.violated, counts.crashed, counts.unknown,
                counts.idle > 0 ? format(" ({} idle)", counts.idle) : std::string(),
                counts.nondeterministic);
}

report::Covers campaign_covers(const Campaign& campaign) {
  report::Covers all;
  for (const auto& scenario : campaign.scenarios) report::add_covers(all, scenario.covers);
  return all;
}

std::vector<std::string> hunt_headline(const HuntReport& report, std::size_t most_questions) {
  auto lines = verdict_lines(report);
  lines.insert(lines.end(), report.late_failures.begin(), report.late_failures.end());
  if (report.campaign.guided)
    lines.push_back(
        format("guided: {} of the runs added faults to a seed, and count under that seed",
               report.branches));
  const auto& counts = report.counts;
  for (const auto& total : counts.outcome) {
    const auto amount =
        exit_code_of(report) == 0 ? "" : report::amount_text(total, counts.runs) + ", ";
    lines.push_back(format("{}: {}first in seed {}{}", report::title_of(total.harm), amount,
                           total.first_seed,
                           &total == counts.outcome.data() ? first_run_text(report, total) : ""));
  }
  for (const auto& cause : report.causes)
    lines.push_back(format("Seed {}. {}", cause.seed, report::diagnosis_text(cause)));
  if (auto command = untested_cause_text(report); !command.empty())
    lines.push_back(std::move(command));
  add_recurrence(report, &RunSummary::at_end, "At the end", lines);
  add_recurrence(report, &RunSummary::troubles, "Repeated trouble", lines);
  for (const auto& [flow, runs] : report.not_checked)
    lines.push_back(format("not checked in {}: {}", report::counted(runs, "run"), flow));
  if (!report.campaign.checks_models)
    lines.emplace_back(
        "runs that passed were not checked for bugs of the models; --all-checkers does that");
  const auto covers = campaign_covers(report.campaign);
  const auto gaps = report::covers_lines(covers, 116);
  lines.insert(report::has_unrun_code(covers) ? lines.begin() + 1 : lines.end(), gaps.begin(),
               gaps.end());
  for (auto& line : report::question_lines(report.questions, most_questions))
    lines.push_back(std::move(line));
  return lines;
}

}  // namespace logquake::scenario
