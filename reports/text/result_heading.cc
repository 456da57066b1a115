#include "reports/text/result_heading.h"

#include <algorithm>
#include <array>

#include "reports/judge/harm_explanation.h"
#include "reports/outcome.h"
#include "reports/plain_text.h"
#include "reports/unrun_code.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::report {
namespace {

Colour colour_of(const RunReport& report) {
  if (report.verdict == Verdict::unknown || has_passed_with_harm(report)) return Colour::yellow;
  return report.verdict == Verdict::passed ? Colour::green : Colour::red;
}

std::string allowance_text(const RunReport& report) {
  std::vector<std::string> values;
  for (const auto& each : report.violations) {
    if (each.allow && !each.allow->empty() && !contains(values, *each.allow))
      values.push_back(*each.allow);
  }
  if (values.empty()) return {};
  return format(R"(If this is intended, pass --allow {} or write allow = ["{}"] in an [[expect]].)",
                joined(values, ","), joined(values, R"(", ")"));
}

std::string title_lines(const RunReport& report, const TextOptions& options, HeadingRoom room) {
  const auto [word, reason] = verdict_line(report);
  const auto bugs = report.defects.empty() ? "" : "  injected bug " + joined(report.defects);
  const auto first = readable(format("{}  {}  seed {}{}{}", word, report.scenario, report.seed,
                                     bugs, reason.empty() ? "" : ":"));
  // Wrapping would join the double spaces, so one word stands in for the beginning.
  const auto columns = std::max(options.columns, length_of(first));
  const auto rest =
      without_middle(readable(reason), (room.lines_of_sentence + 1) * (options.columns - 10));
  const auto whole =
      wrapped(std::string(length_of(first), 'x') + (rest.empty() ? "" : " " + rest), columns, "  ");
  return format("{}{}{}\n", painted(colour_of(report), word, options), first.substr(word.size()),
                whole.substr(length_of(first)));
}

}  // namespace

std::string painted(Colour colour, std::string_view text, const TextOptions& options) {
  constexpr std::array codes{"0", "1", "2", "1;31", "1;32", "33"};
  if (!options.colour) return std::string(text);
  return format("\033[{}m{}\033[0m", codes.at(static_cast<std::size_t>(colour)), text);
}

std::string hanging_paragraph(std::string_view first, std::string_view text, std::size_t columns,
                              std::size_t most_lines) {
  const std::string indent(length_of(first), ' ');
  const auto width = std::max(columns, indent.size() + 20) - indent.size();
  auto lines = wrapped(readable(text), width, indent);
  for (auto room = width * most_lines;
       room > 20 && static_cast<std::size_t>(std::ranges::count(lines, '\n')) >= most_lines;
       room -= 8)
    lines = wrapped(without_middle(readable(text), room), width, indent);
  return format("{}{}\n", first, lines);
}

std::string result_heading(const RunReport& report, const TextOptions& options, HeadingRoom room) {
  auto text = title_lines(report, options, room);
  auto lines = std::max<std::size_t>(room.lines_of_sentence, 5);  // for the worst harm
  const auto add = [&](std::string_view first, const std::string& line) {
    if (!line.empty()) text += hanging_paragraph(first, line, options.columns, lines);
  };
  add("  ", change_text(report));
  const auto explanations = explanations_of(report, options.clauses);
  for (std::size_t at = 0; at < explanations.size(); ++at) {
    const auto& each = explanations[at];
    if (at > 0) lines = room.lines_of_sentence;
    add("  ", format("{}: {}", each.title, each.what));
    if (at >= room.explained_harms) continue;
    add("    Why: ", each.why);
    add("    Fix: ", each.action);
  }
  add("  ", allowance_text(report));
  const auto width = std::max<std::size_t>(options.columns, 40) - 2;
  for (const auto& line : covers_lines(report.covers, options.is_full        ? SIZE_MAX
                                                      : explanations.empty() ? 2 * width - 10
                                                                             : width))
    add("  ", line);
  return text;
}

}  // namespace logquake::report
