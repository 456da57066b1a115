#include "harness/inspect/run_comparison.h"

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "harness/document/document_secrets.h"
#include "harness/document/text_files.h"
#include "harness/inspect/page_views.h"
#include "harness/run/runner.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

/// What is compared must have been kept on both sides: two runs may have been recorded with other
/// levels.
void keep_common_levels(report::RunReport& first, report::RunReport& second) {
  const auto least = [](const report::RunReport& report) {
    auto level = sim::Level::error;
    for (const auto& fact : report.facts) level = std::min(level, fact.level);
    return level;
  };
  const auto common = std::max(least(first), least(second));
  for (auto* report : {&first, &second})
    std::erase_if(report->facts, [common](const auto& fact) { return fact.level < common; });
}

/// What comes after a run was cut short is no difference; a run that came to its end was not cut
/// short, however early it came there.
RunDifference facts_that_differ(report::RunReport first, report::RunReport second) {
  keep_common_levels(first, second);
  const auto later = std::max(first.simulated, second.simulated);
  for (auto* report : {&first, &second}) {
    if (report->verdict == report::Verdict::passed) report->simulated = later;
  }
  return difference_of(first, second);
}

/// With the settings that the seed draws.
Value document_of(const RunOfScenario& run) {
  const auto own = for_seed(run.scenario, run.report.seed);
  return own ? own->document : run.scenario.document;
}

/// The lines of a text as canonical_text() has it; empty for what is no text of several lines.
std::vector<std::string> lines_of(std::string_view canonical) {
  constexpr std::string_view line_break = "\\n";
  if (!canonical.starts_with('"') || canonical.find(line_break) == std::string_view::npos)
    return {};
  canonical = canonical.substr(1, canonical.size() - 2);
  std::vector<std::string> lines;
  while (!canonical.empty()) {
    const auto end = std::min(canonical.find(line_break), canonical.size());
    lines.emplace_back(canonical.substr(0, end));
    canonical.remove_prefix(std::min(end + line_break.size(), canonical.size()));
  }
  return lines;
}

/// Of a text of many lines a person wants to see those that differ.
std::string only_in(const std::string& one, const std::string& other) {
  const auto lines = lines_of(one);
  const auto others = lines_of(other);
  if (lines.empty() || others.empty()) return one;
  std::string text;
  for (const auto& line : lines) {
    if (std::find(others.begin(), others.end(), line) == others.end())
      text += (text.empty() ? "" : ", ") + line;
  }
  return text;
}

}  // namespace

RunComparison comparison_of(const RunOfScenario& first, const RunOfScenario& second) {
  const auto both = Value::of_list({document_of(first), document_of(second)});
  RunComparison comparison{differences_of(both.elements().front(), both.elements().back()),
                           differences_of(plan_for(first.scenario, first.report.seed),
                                          plan_for(second.scenario, second.report.seed)),
                           facts_that_differ(first.report, second.report)};
  const auto secrets = secrets_of(both);
  for (auto& setting : comparison.settings) {
    const auto key = json_quoted(setting.what) + ":";
    for (auto* value : {&setting.first, &setting.second}) {
      // A journal has all that real clients sent.
      *value = setting.what == journal_key && !value->empty()
                   ? format("{} bytes", value->size())
                   : secrets.hide_in_json(key + *value).substr(key.size());
    }
  }
  for (auto& step : comparison.plan) {
    for (auto* sentence : {&step.first, &step.second}) *sentence = secrets.hide(*sentence);
  }
  return comparison;
}

report::ComparedRun beside(const RunOfScenario& own, const RunOfScenario& other,
                           const RunComparison& comparison) {
  report::ComparedRun run{.report = &other.report, .views = views_of(*other.scenario.kit)};
  const auto compare = [&run](const char* what, const std::string& ours,
                              const std::string& theirs) {
    if (ours != theirs) run.changes.push_back({what, ours, theirs});
  };
  compare("scenario", own.report.scenario, other.report.scenario);
  compare("seed", format("{}", own.report.seed), format("{}", other.report.seed));
  compare("strategy", own.report.strategy, other.report.strategy);
  for (const auto& each : comparison.settings) {
    if (each.what == "name") continue;  // said already
    run.changes.push_back(
        {each.what, only_in(each.first, each.second), only_in(each.second, each.first)});
  }
  for (const auto& each : comparison.plan)
    run.changes.push_back({each.what, each.first, each.second});
  if (own.report.fingerprint != other.report.fingerprint)
    run.parting = to_text(comparison.facts, "the first run", "the second run");
  return run;
}

}  // namespace logquake::scenario
