#include "reports/text/brief_report.h"

#include <algorithm>
#include <array>
#include <vector>

#include "reports/clause_name.h"
#include "reports/judge/main_harms.h"
#include "reports/outcome.h"
#include "reports/plain_text.h"
#include "reports/story/story.h"
#include "reports/text/flow_table.h"
#include "reports/text/result_heading.h"
#include "sim/base/format.h"

namespace logquake::report {
namespace {

std::size_t lines_in(const std::string& text) {
  return static_cast<std::size_t>(std::ranges::count(text, '\n'));
}

/// At most `lines` of them; the last then says that there are more.
std::string first_lines(const std::string& text, std::size_t lines) {
  if (lines_in(text) <= lines) return text;
  std::size_t end = 0;
  for (std::size_t line = 1; line < lines; ++line) end = text.find('\n', end) + 1;
  return lines == 0 ? "" : text.substr(0, end) + "  …\n";
}

/// What is no harm, but limits or qualifies the verdict.
std::string caveat_lines(const RunReport& report, const TextOptions& options, std::size_t most) {
  std::string text;
  const auto add = [&](std::string_view label, const std::vector<std::string>& lines) {
    for (std::size_t at = 0; at < std::min(lines.size(), most); ++at) {
      const auto rest = at + 1 == most && lines.size() > most
                            ? format(" (and {} more)", lines.size() - most)
                            : "";
      text += hanging_paragraph(label, lines[at] + rest, options.columns, most);
    }
  };
  if (!report.doubts.empty())
    add("  Also unknown: ", {report.doubts.begin() + 1, report.doubts.end()});
  add("  Not checked: ", texts_of(not_checked_of(report)));
  add("  Rejected: ", texts_of(report.refusals));
  std::vector<std::string> notes;
  for (const auto& link : report.links) {
    if (link.state != LinkState::working && !link.is_dead)
      notes.push_back(format("{} is {}: {}", link.link, name_of(link.state), link.error));
  }
  for (const auto& each : report.anomalies) {
    if (!each.harm || each.harm == Harm::filtering) notes.push_back(each.message);
  }
  add("  Note: ", notes);
  return text;
}

/// The scenario has asked for the output of its commands.
std::string transcripts_of(const RunReport& report) {
  std::string text;
  for (const auto& fact : report.facts) {
    if (is_transcript(fact.sentence)) text += readable_lines(fact.sentence, "  ");
  }
  return text;
}

/// Faults, errors and evidence, and then what followed the first of them. A long sentence is
/// clipped unless one of the `room` lines is left for its end.
std::string event_lines(const RunReport& report, const TextOptions& options, std::size_t room) {
  constexpr std::size_t most_events = 10;
  const auto lines = std::min(room, most_events);
  std::vector<Moment> moments;
  for (auto limit = lines; moments.size() < lines && limit <= lines + 6; ++limit) {
    moments = tell_after_startup(report, limit);
    const auto first = std::ranges::find_if(
        moments, [](const Moment& each) { return each.role != Moment::Role::event; });
    moments.erase(moments.begin(), first);
    std::erase_if(moments, [](const Moment& each) {
      return each.kind.starts_with("run.") || is_transcript(each.sentence);
    });
  }
  moments.resize(std::min(moments.size(), lines));
  std::size_t width = 1;
  for (const auto& each : moments)
    width = std::clamp<std::size_t>(length_of(readable(each.node)), width, 16);
  std::string text;
  auto spare = room - moments.size();
  for (const auto& each : moments) {
    constexpr std::string_view signs = " !XE";
    const auto first = format(
        "{} {:>9}  {}  ", signs.at(static_cast<std::size_t>(each.role)), seconds_text(each.at),
        padded(clipped(readable(each.node.empty() ? "-" : each.node), width), width));
    const auto more = each.folded == 0 ? "" : format(" (and {} more)", grouped(each.folded));
    const auto columns = std::max(options.columns, first.size() + more.size() + 20);
    auto line =
        first + clipped(readable(each.sentence), columns - first.size() - more.size()) + more;
    if (spare > 0 && length_of(first + each.sentence + more) > columns) {
      --spare;
      line = hanging_paragraph(first, each.sentence + more, columns, 2);
      line.pop_back();
    }
    text += (each.role == Moment::Role::event
                 ? line
                 : painted(each.role == Moment::Role::fault ? Colour::yellow : Colour::red, line,
                           options)) +
            "\n";
  }
  return text;
}

/// The rule of the specification that the worst harm breaks or is allowed by; may be empty.
std::string rule_of_worst_harm(const RunReport& report) {
  const auto harms = main_harms(report);
  if (harms.empty()) return {};
  const auto& worst = harms.front();
  if (worst.violation != nullptr) return rule_of(worst.violation->clause);
  if (worst.findings.empty()) return {};
  const auto same =
      std::ranges::find(report.anomalies, worst.findings.front().harm, &Anomaly::harm);
  return same == report.anomalies.end() ? "" : rule_of(same->clause);
}

struct Layout {
  HeadingRoom heading;
  std::size_t caveats;
  std::size_t flows;
  std::size_t spare_lines;  // for events
};

}  // namespace

std::string brief_report(const RunReport& report, const TextOptions& options, std::size_t lines) {
  const auto figures =
      was_cut_off(report)
          ? ""
          : format("{} simulated, {}, fingerprint {}. ", rounded_text(report.simulated),
                   counted(std::ssize(report.faults), "fault"), hex(report.fingerprint));
  const auto rule = rule_of_worst_harm(report);
  const auto more = rule.empty() ? "More: --full" : "More: --full, logquake explain " + rule;
  const auto end = format("\n{}\nreproduce: {}\n", painted(Colour::dim, figures + more, options),
                          readable(report.replay_command));
  const auto room = std::max(lines, lines_in(end)) - lines_in(end);
  const auto section = [&options](std::string_view title, const std::string& body) {
    return body.empty() ? body : format("\n{}\n{}", painted(Colour::bold, title, options), body);
  };

  constexpr std::array layouts{Layout{{5, 3}, 2, 5, 5}, Layout{{4, 3}, 2, 3, 0},
                               Layout{{3, 2}, 1, 2, 0}, Layout{{3, 1}, 1, 2, 0},
                               Layout{{2, 1}, 1, 1, 0}};
  std::string text;
  for (const auto& layout : layouts) {
    text = result_heading(report, options, layout.heading) +
           caveat_lines(report, options, layout.caveats);
    if (const auto table = flow_counts_text(report.flows, options.columns, layout.flows);
        !table.empty())
      text += "\n" + table;
    if (lines_in(text) + layout.spare_lines <= room) break;
  }
  const auto left = [&] { return room - std::min(room, lines_in(text) + 2); };
  text += section("Commands", first_lines(transcripts_of(report), left()));
  text += section("Timeline  (! injected fault, X evidence, E error)",
                  event_lines(report, options, left()));
  return first_lines(text, room) + end;
}

}  // namespace logquake::report
