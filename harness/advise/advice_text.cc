// Advice for a person: one outline, written for the terminal or as Markdown.
#include <algorithm>
#include <utility>

#include "harness/advise/advice.h"
#include "harness/advise/evidence.h"
#include "harness/advise/fix_search.h"
#include "harness/advise/symptoms.h"
#include "reports/machine/markdown_summary.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::advice {
namespace {

using report::counted;

struct Entry {
  std::string title;
  std::vector<std::pair<std::string, std::string>> rows{};  // label and text
};

std::string headline_of(const Advice& advice) {
  const auto* start = advice.complete ? "" : "INCOMPLETE. ";
  if (advice.harms.empty()) return format("No harm found in {}.", counted(advice.seeds, "run"));
  const auto fixes = advice.fixes.empty() ? "No verified change"
                                          : counted(std::ssize(advice.fixes), "verified change");
  std::vector<std::string> left;
  for (const auto& harm : advice.harms) {
    if (harm.after + harm.fresh.value_or(0) > 0) left.push_back(title_of(harm.kind));
  }
  if (left.empty())
    return format("{}{}. No harm remains in {} runs.", start, fixes,
                  advice.seeds + advice.fresh_seeds);
  return format("{}{}. What remains: {}.", start, fixes, joined(left));
}

std::vector<std::vector<std::string>> table_of(const Advice& advice) {
  if (advice.harms.empty()) return {};
  std::vector<std::vector<std::string>> rows{
      {format("runs of {} with", advice.seeds), "now", "changed", "fresh seeds"}};
  for (const auto& harm : advice.harms) {
    rows.push_back({title_of(harm.kind), std::to_string(harm.before), std::to_string(harm.after),
                    std::to_string(harm.fresh.value_or(0))});
  }
  for (auto& row : rows) row.resize(advice.fixes.empty() ? 2 : 4);
  return rows;
}

std::string harm_text(const Symptom& symptom) {
  return format("{} ({})", title_of(symptom.kind),
                symptom.cause.empty() ? "cause unknown" : symptom.cause);
}

std::string time_text(Duration time) {
  if (time >= 10ms) return report::rounded_text(time);
  return format("{}.{} ms", time / 1ms, time % 1ms / 100us);
}

std::string price_text(const Fix& fix, std::int64_t seeds) {
  auto parts = fix.reduced_flows;
  for (const auto& [kind, before, after, fresh] : fix.effects) {
    if (after > before)
      parts.push_back(format("{} in {} of {} runs, was {}", title_of(kind), after, seeds, before));
  }
  for (const auto& [measure, before, after] : fix.prices) {
    if (measure.ends_with("unavailable")) {
      if (after - before >= 500ms)
        parts.push_back(format("{} {} longer per run", measure, time_text(after - before)));
    } else if (after * 100 > before * 115) {  // more than one bucket of the histogram
      parts.push_back(format("{} {}, was {}", measure, time_text(after), time_text(before)));
    }
  }
  return parts.empty() ? "none measured" : joined(parts, "; ");
}

void add_evidence(Entry& entry, const Symptom& symptom, const std::optional<Example>& example) {
  entry.rows.emplace_back("Seen",
                          symptom.where + (symptom.where.empty() ? "" : ": ") + symptom.why);
  if (!example) return;
  entry.rows.emplace_back(
      "Example",
      format("{} --seed {}: {}", example->file, example->seed,
             example->faults.empty() ? "no fault is needed" : joined(example->faults, "; ")));
}

Entry entry_of(const Fix& fix, const Advice& advice) {
  Entry entry{format("{}. {}", &fix - advice.fixes.data() + 1, settings_text(fix.changes))};
  for (const auto& change : fix.changes) {
    entry.rows.emplace_back("Set",
                            format("{} in {}{} ({}; {})", change.written,
                                   change.file.empty() ? advice.scenario : change.file,
                                   change.line > 0 ? format(":{}", change.line) : "", change.owner,
                                   change.was.empty() ? "not set now" : "now " + change.was));
  }
  auto result = format("{}: in {} of {} runs, was {} of {}", harm_text(fix.symptom),
                       fix.runs.after + fix.runs.fresh.value_or(0),
                       advice.seeds + advice.fresh_seeds, fix.runs.before, advice.seeds);
  if (fix.still_harmed > fix.runs.after)
    result += format("; another cause remains in {} of those {}", fix.still_harmed - fix.runs.after,
                     fix.runs.before);
  entry.rows.emplace_back(fix.runs.after + fix.runs.fresh.value_or(0) == 0 ? "Fixes" : "Reduces",
                          result);
  for (const auto& [kind, before, after, fresh] : fix.effects) {
    if (kind != fix.symptom.kind && is_clear_rise(after, before))
      entry.rows.emplace_back("Also", format("{}: in {} of {} runs, was {}", title_of(kind), after,
                                             advice.seeds, before));
  }
  entry.rows.emplace_back("Price", price_text(fix, advice.seeds));
  for (const auto& note : fix.notes) entry.rows.emplace_back("Note", note);
  add_evidence(entry, fix.symptom, fix.example);
  return entry;
}

std::vector<Entry> entries_of(const Advice& advice) {
  std::vector<Entry> entries;
  for (const auto& fix : advice.fixes) entries.push_back(entry_of(fix, advice));
  for (const auto& left : advice.remaining) {
    Entry entry{format("Not fixed: {}, in {} of {} runs", harm_text(left.symptom), left.runs,
                       advice.seeds + advice.fresh_seeds)};
    for (const auto& note : left.notes) entry.rows.emplace_back("Note", note);
    add_evidence(entry, left.symptom, left.example);
    if (!left.example) entry.rows.emplace_back("Run", left.reproduce);
    entries.push_back(std::move(entry));
  }
  for (const auto& line : advice.not_checked) entries.push_back({"Not checked: " + line});
  return entries;
}

std::string effort_of(const Advice& advice) {
  const auto range = [&](std::uint64_t first) {
    return format("{}..{}", first, first + static_cast<std::uint64_t>(advice.seeds) - 1);
  };
  return format(
      "Tried {} in {}: seeds {}{}. {}", counted(advice.configurations, "configuration"),
      counted(advice.runs, "run"), range(advice.first_seed),
      advice.fresh_seeds > 0 ? ", and fresh seeds " + range(advice.first_fresh_seed) : "",
      advice.random_faults
          ? "Rarer harm needs more --seeds."
          : "Only scripted faults were injected; --set faults.mix=aimed adds random ones.");
}

}  // namespace

std::string text_of(const Advice& advice, std::size_t columns) {
  const auto paragraph = [columns](const std::string& text, std::size_t indent) {
    return report::wrapped(report::readable(text), std::max<std::size_t>(columns, 40) - indent,
                           std::string(indent, ' ')) +
           "\n";
  };
  auto text = paragraph(headline_of(advice), 0) + (advice.harms.empty() ? "" : "\n");
  for (const auto& row : table_of(advice)) {
    text += format("   {:<24}", row.front());
    for (std::size_t at = 1; at < row.size(); ++at) text += format("{:>13}", row[at]);
    text += "\n";
  }
  for (const auto& entry : entries_of(advice)) {
    text += "\n" + paragraph(entry.title, 3);
    for (const auto& [label, row] : entry.rows)
      text += format("   {:<9}{}", label, label == "Run" ? row + "\n" : paragraph(row, 12));
  }
  text += "\n" + paragraph(effort_of(advice), 0);
  return advice.verify.empty() ? text : format("{}With all changes:\n  {}\n", text, advice.verify);
}

std::string markdown_of(const Advice& advice) {
  using report::markdown_escaped;
  auto text = format("### logquake advise: {}\n\n{}\n\n", markdown_escaped(advice.scenario),
                     headline_of(advice));
  const auto table = table_of(advice);
  for (const auto& row : table) {
    text += format("| {} |\n", joined(row, " | "));
    if (&row == table.data()) text += row.size() == 2 ? "|---|---:|\n" : "|---|---:|---:|---:|\n";
  }
  for (const auto& entry : entries_of(advice)) {
    text += format("\n#### {}\n\n", markdown_escaped(entry.title));
    for (const auto& [label, row] : entry.rows)
      text += format("- **{}:** {}\n", label, markdown_escaped(row));
  }
  text += format("\n{}\n", effort_of(advice));
  return advice.verify.empty() ? text
                               : format("{}\n    {}\n", text, report::readable(advice.verify));
}

}  // namespace logquake::scenario::advice
