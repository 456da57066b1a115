#include "reports/text/result_heading.h"

#include <algorithm>
#include <array>
#include <utility>

#include "reports/account_text.h"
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
  if (report.verdict != Verdict::passed) return Colour::red;
  return health_warning(report).empty() ? Colour::green : Colour::yellow;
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

/// The start of an event's sentence says most, so this cuts its end. `tail` always stays.
std::string event_paragraph(std::string_view label, std::string_view sentence,
                            std::string_view tail, std::size_t columns, std::size_t lines) {
  const auto whole = readable(sentence);
  for (auto room = std::min(length_of(whole), lines * columns);; room -= 4) {
    auto text = hanging_paragraph(label, clipped(whole, room) + std::string(tail), columns, 100);
    if (room < 20 || std::cmp_less_equal(std::ranges::count(text, '\n'), lines)) return text;
  }
}

std::string chain_lines(std::span<const CitedEvent> chain, std::string_view first,
                        const TextOptions& options, std::size_t lines) {
  std::string text;
  for (const auto& event : chain) {
    const auto label = format("{}{:>8}  ", std::exchange(first, "         "),
                              seconds_text(Instant(Duration(event.at_ns))));
    const auto more = event.count > 1 ? format(" (and {} more)", grouped(event.count - 1)) : "";
    text += event_paragraph(label, event_text(event), more, options.columns, lines);
  }
  return text;
}

/// Prints the first `most` entries of each part, without the trouble that `chain` has shown.
std::string health_lines(const Account& account, std::span<const CitedEvent> chain,
                         const TextOptions& options, std::size_t most, std::size_t lines) {
  std::string text;
  const auto add = [&](std::string label, const std::vector<Phrase>& entries) {
    for (std::size_t at = 0; at < std::min(entries.size(), most); ++at) {
      const auto left = entries.size() - at - 1;
      text += event_paragraph(label, as_sentence(entries[at]),
                              at + 1 == most && left > 0 ? format(" …and {} more", left) : "",
                              options.columns, lines);
      label.assign(label.size(), ' ');
    }
  };
  add("  At the end: ", end_state_lines(account.at_end));
  std::vector<Phrase> troubles;
  for (const auto& trouble : account.troubles) {
    if (std::ranges::count(chain, trouble.first.id, &CitedEvent::id) == 0)
      troubles.push_back(trouble_line(trouble));
  }
  add("  Repeated trouble: ", troubles);
  return text;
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
  const auto& account = account_of(report);
  const std::size_t lines_of_event = options.is_full ? 4 : room.lines_of_sentence > 4 ? 2 : 1;
  std::span<const CitedEvent> shown;
  for (std::size_t at = 0; at < explanations.size(); ++at) {
    const auto& each = explanations[at];
    if (at > 0) lines = room.lines_of_sentence;
    add("  ", format("{}: {}", each.title, each.what));
    if (at >= room.explained_harms) continue;
    add("    Why: ", each.why);
    if (shown.empty() || options.is_full) {
      shown = shown_chain(report, each.harm);
      text +=
          chain_lines(shown, each.why.empty() ? "    Why: " : "         ", options, lines_of_event);
    }
    add("    Fix: ", each.action);
  }
  add("  ", allowance_text(report));
  text += options.is_full        ? health_lines(account, {}, options, 20, lines_of_event)
          : explanations.empty() ? health_lines(account, {}, options, 3, 3)
                                 : health_lines(account, shown, options, 1, lines_of_event);
  if (report.verdict == Verdict::passed && explanations.empty()) add("  ", exercised_line(report));
  const auto width = std::max<std::size_t>(options.columns, 40) - 2;
  for (const auto& line : covers_lines(report.covers, options.is_full        ? SIZE_MAX
                                                      : explanations.empty() ? 2 * width - 10
                                                                             : width))
    add("  ", line);
  return text;
}

}  // namespace logquake::report
