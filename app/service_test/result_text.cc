// The result of `logquake test` for the terminal and for CI.
#include <algorithm>
#include <utility>

#include "app/service_test/result.h"
#include "harness/document/json_fields.h"
#include "harness/document/patterns.h"
#include "reports/deviation.h"
#include "reports/machine/junit_report.h"
#include "reports/plain_text.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {
namespace {

std::string one_line(const std::string& doubt) {
  return report::readable(config::replaced(doubt, "\n", "; "));
}

/// As editors and terminals link it.
std::string location_of(const TestFinding& finding) {
  return format("{}:{} ({})", finding.source.file, finding.source.line, finding.source_step);
}

class Screen {
 public:
  Screen(std::size_t columns, std::size_t most) : columns_(columns), most_(most) {}

  void add(const std::string& label, const std::string& line) {
    text += label + report::wrapped(line, columns_ - label.size(), std::string(label.size(), ' ')) +
            "\n";
  }

  /// Indented ones have commands or a program's output, which must not be wrapped.
  void add_further_lines(const std::string& lines) {
    for (const auto& match : config::all_matches(lines, "\n(.+)")) {
      const auto& line = match.groups[1];
      text += (line.starts_with("  ") ? line : report::wrapped(line, columns_, "  ")) + "\n";
    }
  }

  void add_list(const std::string& label, const std::vector<std::string>& lines) {
    const auto most = std::max<std::size_t>(most_, 4) - 3;  // findings matter more
    const auto shown = lines.size() - 1 <= most ? lines.size() : std::min(lines.size(), most);
    for (std::size_t at = 0; at < shown; ++at) {
      add(label, lines[at].substr(0, lines[at].find('\n')));
      add_further_lines(lines[at]);
    }
    if (shown < lines.size())
      add(label, format("{} more; see the page, or --full", lines.size() - shown));
  }

  /// The worst ones are shown in full.
  void add_findings(const std::vector<TestFinding>& findings) {
    bool was_full = true;
    for (std::size_t at = 0; at < findings.size(); ++at) {
      const auto& each = findings[at];
      const auto rank = static_cast<std::size_t>(
          std::ranges::count_if(findings, [&each](const TestFinding& other) {
            return std::pair(other.kind, &other) < std::pair(each.kind, &each);
          }));
      const auto more =
          each.other_faults.empty()
              ? ""
              : format(" (and {})", report::counted(std::ssize(each.other_faults), "other fault"));
      if (rank < most_ || was_full) text += "\n";
      was_full = rank < most_;
      add(format("{}. ", at + 1),
          format("{}: {}{}", title_of(each), each.fault, was_full ? more : ""));
      if (!was_full) continue;
      if (!each.source.file.empty()) text += format("   at:     {}\n", location_of(each));
      if (!each.source.caller.empty()) text += format("   from:   {}\n", each.source.caller);
      add("   state:  ", each.state);
      if (!each.cure.empty()) add("   fix:    ", each.cure);
      text += format("   replay: {}\n", each.replay);
      if (!each.accept.empty()) text += format("   if it is intended: {}\n", each.accept);
    }
  }

  std::string text;

 private:
  std::size_t columns_;
  std::size_t most_;
};

std::string text_with(const TestResult& result, std::size_t columns, std::size_t most) {
  Screen screen(columns, most);
  if (!result.created.empty()) screen.add("Added: ", joined(result.created, "; "));
  for (const auto& input : result.inputs)
    screen.add("Effects: ", format("each {} {}", input.title,
                                   input.effects.empty() ? "has none that can be checked"
                                                         : joined(input.effects, "; ")));
  if (!screen.text.empty()) screen.text += "\n";
  screen.add("", result.headline);
  if (result.verdict == report::Verdict::unknown) screen.add_further_lines(result.doubts.front());
  screen.add_findings(result.findings);
  screen.text += "\n";
  std::vector<std::string> doubts;
  for (const auto& doubt : result.doubts) {
    if (result.verdict != report::Verdict::unknown || doubt != result.doubts.front())
      doubts.push_back(doubt);
  }
  screen.add_list("Unknown: ", doubts);
  screen.add_list("Remark: ", result.remarks);
  screen.add_list("Not checked: ", result.not_checked);
  return screen.text;
}

}  // namespace

std::string title_of(const TestFinding& finding) {
  return finding.checker == report::effects_checker
             ? format("{} {}", finding.input, upper_case(name_of(finding.harm)))
             : format("{} VIOLATES {}", finding.input, finding.checker);
}

std::string text_of(const TestResult& result, std::size_t columns, bool is_full) {
  auto text = text_with(result, columns, SIZE_MAX - 1);
  for (std::size_t most = 10; !is_full && most > 0 && std::ranges::count(text, '\n') > 38; --most)
    text = text_with(result, columns, most);
  return text;
}

std::string json_of(const TestResult& result) {
  return printed_json(parsed_json<OrderedJson>(json_line(result)), 2) + "\n";
}

report::CampaignSummary summary_of(const TestResult& result) {
  report::ScenarioSummary own{
      .name = result.scenario, .file = result.scenario, .cases = {"verdict"}};
  const auto count = [&own](const FaultOutcome& run) {
    ++own.runs;
    ++(run.finding > 0                        ? own.violated
       : run.outcome == AttackResult::unknown ? own.unknown
                                              : own.passed);
  };
  for (const auto& input : result.inputs) {
    if (!contains(own.cases, input.title)) own.cases.push_back(input.title);
    for (const auto& step : input.steps) std::ranges::for_each(step.faults, count);
    std::ranges::for_each(input.other_runs, count);
  }
  for (const auto& each : result.findings) {
    const auto message = format(
        "{}: {}: {}",
        each.checker == report::effects_checker ? std::string(name_of(each.harm)) : each.checker,
        each.fault, each.state);
    auto story = each.source.file.empty() ? "" : format("at: {}\n", location_of(each));
    if (!each.cure.empty()) story += format("fix: {}\n", each.cure);
    if (!each.accept.empty()) story += format("if it is intended: {}\n", each.accept);
    own.failures.push_back({each.input, message, report::Verdict::violated,
                            std::ssize(each.other_faults) + 1, 1, message, story, each.replay,
                            each.source.file, each.source.line});
  }
  if (result.findings.empty() && result.verdict != report::Verdict::passed)
    own.failures.push_back({"verdict", result.headline, result.verdict, 1, 1, result.headline,
                            joined(result.doubts, "\n"), ""});
  for (const auto& each : result.doubts) own.caveats.push_back("Unknown: " + one_line(each));
  for (const auto& each : result.remarks) own.caveats.push_back("Remark: " + each);
  for (const auto& each : result.not_checked) own.caveats.push_back("Not checked: " + each);
  return {.title = "test", .scenarios = {own}, .headline = {result.headline}};
}

std::string junit_of(const TestResult& result) {
  auto summary = summary_of(result);
  if (!result.findings.empty())
    summary.scenarios.front().failures.push_back({"verdict", result.headline, result.verdict, 1, 1,
                                                  result.headline, "",
                                                  result.findings.front().replay});
  return report::junit_report(summary);
}

}  // namespace logquake::scenario::service_test
