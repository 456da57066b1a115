// diff: where two runs part, and what followed.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "commands/cli/arguments.h"
#include "commands/cli/commands.h"
#include "commands/cli/named_run.h"
#include "commands/cli/program_gate.h"
#include "harness/inspect/cited_clauses.h"
#include "harness/inspect/page_views.h"
#include "harness/inspect/run_comparison.h"
#include "harness/inspect/run_directory.h"
#include "reports/html/html_report.h"
#include "reports/machine/json_report.h"
#include "reports/plain_text.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

struct Comparison {
  report::RunReport first;
  report::RunReport second;
  std::vector<SettingDifference> settings{};
  std::vector<SettingDifference> plan{};
  RunDifference facts{};

  bool ends_alike() const {
    const auto broken = [](const report::RunReport& report) {
      std::vector<std::string> promises;
      for (const auto& each : report.violations)
        promises.push_back(format("{} {}", each.checker, each.clause));
      return promises;
    };
    return first.verdict == second.verdict && broken(first) == broken(second);
  }
  bool is_same() const { return facts.is_none() && ends_alike(); }
};

std::string told(const std::vector<SettingDifference>& differences, std::string_view title) {
  if (differences.empty()) return {};
  auto text = format("{}\n", title);
  for (const auto& each : differences) {
    const auto what = each.what == "step" ? std::string() : each.what + " = ";
    if (!each.first.empty()) text += format("  - {}{}\n", what, report::readable(each.first));
    if (!each.second.empty()) text += format("  + {}{}\n", what, report::readable(each.second));
  }
  return text + "\n";
}

/// Equal violations are told once.
std::string ending(const report::RunReport& report) {
  std::vector<std::pair<std::string, int>> told;
  for (const auto& each : report.violations) {
    auto text = format("{}{}: {}", each.checker,
                       each.clause.empty() ? "" : format(" ({})", each.clause), each.message);
    const auto same = std::find_if(told.begin(), told.end(),
                                   [&text](const auto& known) { return known.first == text; });
    if (same == told.end()) {
      told.emplace_back(std::move(text), 1);
    } else {
      ++same->second;
    }
  }
  auto text = std::string(report::name_of(report.verdict));
  for (const auto& [violation, times] : told)
    text += format("; {}{}", violation, times == 1 ? "" : format(" ({} times)", times));
  return report::readable(text);
}

std::string as_text(const Comparison& comparison) {
  auto text = format("- {}\n+ {}\n\n", comparison.first.name, comparison.second.name);
  text += told(comparison.settings, "Settings that differ");
  text += told(comparison.plan, "Fault steps that only one run has");
  if (!comparison.facts.is_none())
    text += to_text(comparison.facts, "the first run", "the second run") + "\n";
  text += "How they ended\n";
  text += format("  - {}\n  + {}\n\n", ending(comparison.first), ending(comparison.second));
  if (!comparison.is_same()) return text + "The runs differ.\n";
  if (comparison.first.fingerprint == comparison.second.fingerprint)
    return text + "The runs are identical, event for event.\n";
  return text + "The runs have the same events; only times and numbers differ.\n";
}

std::string json_of(const std::vector<SettingDifference>& differences) {
  std::string text = "[";
  for (const auto& each : differences) {
    text +=
        format(R"({}{{"what": {}, "first": {}, "second": {}}})", text.size() == 1 ? "" : ", ",
               json_quoted(report::readable(each.what)), json_quoted(report::readable(each.first)),
               json_quoted(report::readable(each.second)));
  }
  return text + "]";
}

std::string json_of(const OneSidedStory& side) {
  const auto facts = [](const std::vector<sim::RecordedFact>& list) {
    std::string text = "[";
    for (const auto& fact : list) text += (text.size() == 1 ? "" : ", ") + report::trace_line(fact);
    return text + "]";
  };
  std::string followed = "[";
  for (const auto& moment : side.moments) {
    followed += format(
        R"({}{{"fact": {}, "at_ns": {}, "node": {}, "sentence": {}}})",
        followed.size() == 1 ? "" : ", ", moment.fact, moment.at.time_since_epoch().count(),
        json_quoted(report::readable(moment.node)), json_quoted(report::readable(moment.sentence)));
  }
  return format(R"({{"parting": {}, "causes": {}, "followed": {}], "facts": {}}})",
                side.parting ? report::trace_line(*side.parting) : "null", facts(side.causes),
                followed, side.facts);
}

std::string as_json(const Comparison& comparison) {
  const auto head = [](const report::RunReport& report) {
    std::string violations = "[";
    for (const auto& each : report.violations) {
      violations += format(
          R"({}{{"checker": {}, "clause": {}, "message": {}}})", violations.size() == 1 ? "" : ", ",
          json_quoted(report::readable(each.checker)), json_quoted(report::readable(each.clause)),
          json_quoted(report::readable(each.message)));
    }
    return format(
        R"({{"name": {}, "verdict": "{}", "fingerprint": "{}", "events": {}, "violations": {}]}})",
        json_quoted(report.name), report::name_of(report.verdict), report::hex(report.fingerprint),
        report.events, violations);
  };
  std::string changed = "[";
  for (const auto& each : comparison.facts.changed) {
    changed += format(R"({}{{"first": {}, "second": {}}})", changed.size() == 1 ? "" : ", ",
                      report::trace_line(each.first), report::trace_line(each.second));
  }
  const auto& common = comparison.facts.last_common;
  return format(
      "{{\n  \"same\": {},\n  \"runs\": [{}, {}],\n  \"settings\": {},\n  \"plan\": {},\n  "
      "\"last_common\": {},\n  \"first\": {},\n  \"second\": {},\n  \"changed\": {}]\n}}\n",
      comparison.is_same(), head(comparison.first), head(comparison.second),
      json_of(comparison.settings), json_of(comparison.plan),
      common ? report::trace_line(*common) : "null", json_of(comparison.facts.first),
      json_of(comparison.facts.second), changed);
}

/// Both runs below each other, drawn on one time line.
std::string page_of(const RunOfScenario& first, const RunOfScenario& second,
                    const RunComparison& comparison, const Settings& settings,
                    const Catalog& catalog) {
  report::PageOptions options{.size = page_size_of(settings),
                              .scenario = carried(files_of_scenario(first.scenario))};
  options.other = beside(first, second, comparison);
  options.other->own_title = Phrase("first run");
  options.other->title = Phrase("second run");
  return report::html_page(first.report, cited_clauses(first.report, &catalog),
                           views_of(*first.scenario.kit), options);
}

}  // namespace

int diff_command(const Settings& settings, const Catalog& catalog) {
  const auto arguments = read_arguments(settings);
  if (!arguments) return exit_bad_input;
  const auto patience = arguments->patience.value_or(1h);
  auto one = find_named_run("diff", settings.subject, catalog);
  auto other = one ? find_named_run("diff", settings.other, catalog) : std::nullopt;
  if (!one || !other) return exit_bad_input;
  for (auto* named : {&*one, &*other}) {
    if (!named->has_trace() && !can_replay_programs(*named)) return exit_bad_input;
  }
  auto first = recorded(*one, patience);
  auto second = recorded(*other, patience);
  for (const auto* report : {&first, &second}) {
    if (!*report) return harness_trouble(format("diff: {}", report->error().message));
  }
  const RunOfScenario ours{one->scenario, *first};
  const RunOfScenario theirs{other->scenario, *second};
  auto found = comparison_of(ours, theirs);
  if (!settings.html.empty() &&
      !replace_file(settings.html, page_of(ours, theirs, found, settings, catalog)))
    return harness_trouble(format("--html {}: cannot be written", settings.html));
  const Comparison comparison{std::move(*first), std::move(*second), std::move(found.settings),
                              std::move(found.plan), std::move(found.facts)};
  const auto text = settings.format == "json" ? as_json(comparison) : as_text(comparison);
  if (!settings.html.empty() && settings.format != "json")
    print(format("both runs: {}\n\n", settings.html));
  print(text);
  return comparison.is_same() ? 0 : 1;
}

}  // namespace logquake::scenario
