#include "harness/hunt/comparison.h"

#include <algorithm>

#include "harness/hunt/vary.h"
#include "reports/machine/markdown_summary.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

ComparisonCell verdict_cell(const VerdictCounts& counts) {
  const auto failed = counts.runs - counts.passed - counts.unknown;
  std::vector<std::string> parts;
  if (failed > 0) parts.push_back(report::grouped(failed) + " failed");
  if (counts.unknown > 0) parts.push_back(report::grouped(counts.unknown) + " unknown");
  if (parts.empty()) return {report::grouped(counts.passed) + " passed"};
  return {joined(parts), report::grouped(counts.passed) + " passed",
          failed > 0 ? RunClass::failed : RunClass::unknown};
}

ComparisonCell harm_cell(const RunSummary& summary, report::Harm harm) {
  const auto* total = summary.total_of(harm);
  if (total == nullptr) return {summary.flows.empty() ? "not measured" : "none"};
  std::vector<std::string> amounts;
  std::int64_t findings = 0;  // of checkers, in runs whose flows do not show this harm
  for (const auto& [unit, count] : total->counts) {
    if (unit.ends_with("finding")) {
      findings += count;
    } else {
      amounts.push_back(report::counted(count, unit.substr(unit.find(' ') + 1)));
    }
  }
  if (findings > 0) amounts.push_back(report::counted(findings, "finding"));
  return {joined(amounts), "in " + report::counted(total->runs, "run"),
          harm == report::Harm::loss ? RunClass::loss : RunClass::other_harm};
}

ComparisonCell unavailable_cell(const Unavailability& time) {
  return {measured_text(time.mean()), time.runs == 0 ? "" : "max " + measured_text(time.longest)};
}

ComparisonCell latency_cell(std::optional<Duration> median, std::optional<Duration> tail) {
  return {measured_text(median), tail ? "p99 " + measured_text(tail) : ""};
}

void add_configuration_notes(const HuntReport& report, std::size_t at,
                             std::vector<std::string>& notes) {
  const auto& summary = report.summaries[at];
  const auto label = configuration_label(report.campaign, at);
  if (!summary.flows.empty() && summary.runs_with_flows < summary.runs) {
    notes.push_back(format("{}: only {} of {} runs have counts of their data.", label,
                           summary.runs_with_flows, summary.runs));
  }
  if (!is_comparison(report.campaign)) return;
  for (const auto& flow : summary.flows) {
    if (flow.pending == 0) continue;
    notes.push_back(format("{}: {} from {} to {} had not arrived when the runs ended.", label,
                           report::counted(flow.pending, flow.unit), flow.from, flow.to));
  }
  for (std::size_t earlier = 0; earlier < at && summary.runs > 0; ++earlier) {
    if (report.summaries[earlier].of_runs.value() != summary.of_runs.value()) continue;
    notes.push_back(
        format("{} has exactly the same runs as {}: the setting never came into play, "
               "or another one overrides it.",
               label, configuration_label(report.campaign, earlier)));
    break;
  }
}

std::vector<std::string> comparison_notes(const HuntReport& report) {
  std::vector<std::string> notes{
      "Unavailable time is the mean per run. Latency is the median; with several flows, that of "
      "the slowest."};
  if (report.counts.violated + report.counts.crashed > 0)
    notes.emplace_back(
        "A run ends at its first violation, so the figures of failed runs may be too low.");
  bool has_other_faults = false;
  const auto& scenarios = report.campaign.scenarios;
  for (std::size_t at = 0; at < report.summaries.size(); ++at) {
    add_configuration_notes(report, at, notes);
    has_other_faults |= at > 0 && scenarios[at].asked_for == scenarios[at - 1].asked_for &&
                        report.summaries[at].of_fault_kinds.value() !=
                            report.summaries[at - 1].of_fault_kinds.value();
  }
  if (has_other_faults && !report.interrupted)
    notes.emplace_back("Some seeds have different faults under different configurations.");
  if (!report.not_checked.empty())
    notes.emplace_back("Flows that are not checked are not counted.");
  return notes;
}

/// Each amount gets a line, so that the table fits a terminal.
std::vector<std::string> cell_lines(const ComparisonCell& cell) {
  std::vector<std::string> lines;
  auto rest = report::readable(cell.text);
  for (auto comma = rest.find(", "); comma != std::string::npos; comma = rest.find(", ")) {
    lines.push_back(rest.substr(0, comma));
    rest.erase(0, comma + 2);
  }
  lines.insert(lines.end(), {rest, cell.detail});
  return lines;
}

std::string aligned_row(const std::vector<ComparisonCell>& row,
                        const std::vector<std::size_t>& widths) {
  std::string text;
  for (std::size_t number = 0;; ++number) {
    std::string line;
    for (std::size_t at = 0; at < row.size(); ++at) {
      const auto lines = cell_lines(row[at]);
      line += report::padded(number < lines.size() ? lines[number] : "", widths[at] + 2);
    }
    line.erase(line.find_last_not_of(' ') + 1);
    if (line.empty()) return text;
    text += line + "\n";
  }
}

std::string comparison_row_markdown(const std::vector<ComparisonCell>& row, bool is_head) {
  std::string line = "|";
  for (const auto& cell : row) {
    const auto text = report::markdown_escaped(cell.text);
    line += cell.severity >= RunClass::loss ? format(" **{}**", text) : " " + text;
    if (!cell.detail.empty()) line += is_head ? " " + cell.detail : format(" ({})", cell.detail);
    line += " |";
  }
  return line + "\n";
}

/// A comment and a command for each row that has a first seed.
std::string first_seed_commands(const HuntReport& report, std::string_view indent) {
  std::string text;
  for (std::size_t at = 0; at < report.summaries.size(); ++at) {
    const auto runs = notable_runs(report.summaries[at]);
    if (runs.empty()) continue;
    text += format("{0}# {1}: {2}\n{0}{3}\n", indent,
                   report::readable(configuration_label(report.campaign, at)),
                   joined(runs.front().shows), report::readable(runs.front().run.command));
  }
  return text.empty() ? text : "\nReplay the first seeds:\n\n" + text;
}

}  // namespace

std::vector<NotableRun> notable_runs(const RunSummary& summary) {
  std::vector<NotableRun> runs;
  if (summary.first_failed) runs.push_back({{"failure"}, *summary.first_failed});
  for (const auto& [harm, run] : summary.first_harmed) {
    const auto same =
        std::ranges::find(runs, run.name, [](const NotableRun& each) { return each.run.name; });
    auto& notable = same == runs.end() ? runs.emplace_back(NotableRun{{}, run}) : *same;
    notable.shows.emplace_back(name_of(harm));
  }
  return runs;
}

std::string measured_text(std::optional<Duration> time) {
  if (!time) return "not measured";
  if (*time == Duration::zero()) return "0 s";
  if (*time < 1ms) return format("{} us", *time / 1us);
  const bool is_short = *time < 1s;
  const Duration tenth = is_short ? Duration(100us) : Duration(100ms);
  const auto tenths = (*time + tenth / 2) / tenth;
  const auto number = tenths % 10 == 0 || tenths >= 1000
                          ? report::grouped((tenths + 5) / 10)
                          : format("{}.{}", tenths / 10, tenths % 10);
  return number + (is_short ? " ms" : " s");
}

ComparisonTable comparison_of(const HuntReport& report) {
  ComparisonTable table;
  table.heads = {{is_comparison(report.campaign) ? "configuration" : "scenario"},
                 {"runs"},
                 {"lost"},
                 {"duplicated"}};
  std::vector<report::Harm> harms{report::Harm::loss, report::Harm::duplicates};
  for (const auto& total : report.counts.outcome) {
    if (std::ranges::count(harms, total.harm) > 0) continue;
    harms.push_back(total.harm);
    table.heads.push_back({std::string(name_of(total.harm))});
  }
  table.heads.insert(table.heads.end(), {{"writes", "unavailable"},
                                         {"flows", "unavailable"},
                                         {"write", "latency"},
                                         {"end-to-end", "latency"},
                                         {"first", "seed"}});
  for (std::size_t at = 0; at < report.summaries.size(); ++at) {
    const auto& summary = report.summaries[at];
    auto& row = table.rows.emplace_back();
    row.push_back({configuration_label(report.campaign, at)});
    row.push_back(verdict_cell(report.scenarios[at]));
    for (const auto harm : harms) row.push_back(harm_cell(summary, harm));
    row.push_back(unavailable_cell(summary.writes_unavailable));
    row.push_back(unavailable_cell(summary.flows_unavailable));
    row.push_back(latency_cell(summary.write_latency(50), summary.write_latency(99)));
    row.push_back(latency_cell(summary.end_to_end_latency(50), summary.end_to_end_latency(99)));
    const auto runs = notable_runs(summary);
    row.push_back(runs.empty() ? ComparisonCell{"-"}
                               : ComparisonCell{format("{}", runs[0].run.seed), runs[0].shows[0]});
  }
  table.notes = comparison_notes(report);
  return table;
}

std::string comparison_text(const HuntReport& report) {
  auto table = comparison_of(report);
  table.rows.insert(table.rows.begin(), table.heads);
  // A long label gets a line of its own, so that the figures still fit a terminal.
  constexpr std::size_t widest_label = 24;
  const bool has_label_lines = std::ranges::any_of(
      table.rows, [](const auto& row) { return row.front().text.size() > widest_label; });
  std::vector<std::size_t> widths(table.heads.size());
  for (const auto& row : table.rows) {
    for (std::size_t at = has_label_lines ? 1 : 0; at < row.size(); ++at)
      for (const auto& line : cell_lines(row[at])) widths[at] = std::max(widths[at], line.size());
  }
  std::string text = "\n";
  for (auto& row : table.rows) {
    if (has_label_lines) {
      const auto label = std::exchange(row.front().text, {});
      if (&row != &table.rows.front()) text += report::readable(label) + "\n";
    }
    text += aligned_row(row, widths);
  }
  text += "\n";
  for (const auto& note : table.notes) text += report::readable(note) + "\n";
  return text + first_seed_commands(report, "  ");
}

std::string comparison_markdown(const HuntReport& report) {
  const auto table = comparison_of(report);
  auto text = comparison_row_markdown(table.heads, true) + "|---|";
  for (std::size_t at = 1; at < table.heads.size(); ++at) text += "---:|";
  text += "\n";
  for (const auto& row : table.rows) text += comparison_row_markdown(row, false);
  text += "\n";
  for (const auto& note : table.notes) text += format("- {}\n", report::markdown_escaped(note));
  // Nothing in a command can end an indented code block.
  return text + first_seed_commands(report, "    ") + "\n";
}

}  // namespace logquake::scenario
