// Advice for a person: one outline, written for the terminal or as Markdown.
#include <algorithm>
#include <utility>

#include "commands/advise/advice.h"
#include "commands/advise/advice_outline.h"
#include "commands/advise/evidence.h"
#include "commands/advise/fix_search.h"
#include "commands/advise/symptoms.h"
#include "reports/judge/judge.h"
#include "reports/machine/markdown_summary.h"
#include "reports/plain_text.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::advice {
namespace {

using report::counted;

std::string harm_text(const Symptom& symptom) {
  if (symptom.cause == report::dead_link_checker) return "a dead link";
  if (symptom.cause.empty() || symptom.entry == "run.unknown") return title_of(symptom.kind);
  return format("{} ({})", title_of(symptom.kind), report::clipped(symptom.cause, 80));
}

bool needs_code_change(const Remainder& left) {
  return left.symptom.entry.starts_with("program.") && left.symptom.entry != "program.exit";
}

std::string time_text(Duration time) {
  if (time >= 10ms) return report::rounded_text(time);
  return format("{}.{} ms", time / 1ms, time % 1ms / 100us);
}

void add_prices(std::vector<std::string>& parts, const std::vector<Price>& prices) {
  for (const auto& [measure, before, after, is_downtime] : prices) {
    if (is_downtime) {
      if (after - before >= 500ms)
        parts.push_back(format("{} {} longer per run", measure, time_text(after - before)));
    } else if (after * 100 > before * 115) {  // more than one bucket of the histogram
      parts.push_back(format("{} {}, was {}", measure, time_text(after), time_text(before)));
    }
  }
}

void add_costs(Entry& entry, const Fix& fix, std::int64_t seeds) {
  const auto add = [&entry](const std::string& when, const std::vector<std::string>& parts) {
    entry.add(Label::price,
              format("{}: {}", when, parts.empty() ? "none measured" : joined(parts, "; ")),
              parts.empty() ? Shown::never : Shown::mostly);
  };
  if (!fix.prices_without_faults.empty()) {
    std::vector<std::string> calm;
    add_prices(calm, fix.prices_without_faults);
    add("without faults", calm);
  }
  auto parts = fix.reduced_flows;
  for (const auto& [kind, before, after, fresh] : fix.effects) {
    if (after > before)
      parts.push_back(format("{} in {} of {} runs, was {}", title_of(kind), after, seeds, before));
  }
  add_prices(parts, fix.prices);
  add("under these faults", parts);
}

/// 0, 1 or 2 for no fault, one and several; without an example, 3.
template <class Finding>
std::int64_t rank_of(const Finding* finding) {
  return finding->example ? std::min<std::int64_t>(finding->example->needs.count, 2) : 3;
}

template <class Finding>
std::vector<const Finding*> ranked(const std::vector<Finding>& findings) {
  std::vector<const Finding*> all;
  for (const auto& finding : findings) all.push_back(&finding);
  std::ranges::stable_sort(all, {}, [](const Finding* each) {
    return std::pair(rank_of(each), each->symptom.kind != report::HarmKind::violation);
  });
  return all;
}

void add_needs(Entry& entry, const std::optional<Example>& example, const Advice& advice) {
  if (!example) return;
  auto needs = example->workloads;
  // "1 run-sql action" would not say which.
  needs.insert(needs.begin(),
               example->faults.size() == 1 ? example->faults.front() : example->needs.text.text());
  if (example->shrunk)
    entry.add(Label::needs,
              format("{} (cause {})", joined(needs, "; "), name_of(example->evidence)));
  for (const auto& real : advice.real_results) {
    if (real.example != example->file) continue;
    entry.add(Label::real,
              real.text + (real.fix == FixResult::not_run ? "" : "; " + real.fix_text));
    if (real.result == report::RealVerdict::confirmed)
      entry.add(Label::models, joined(real.modelled, "; "));
  }
}

void add_evidence(Entry& entry, const Symptom& symptom, const std::optional<Example>& example,
                  Shown shown) {
  entry.add(Label::seen, symptom.where + (symptom.where.empty() ? "" : ": ") + symptom.why, shown);
  if (!example) return;
  entry.add(Label::example,
            format("{} --seed {}: {}", example->file, example->seed,
                   example->faults.empty() ? "no fault is needed" : joined(example->faults, "; ")),
            Shown::never);
}

std::string patch_remark(const SettingChange& change, const Advice& advice) {
  const auto& by_hand = advice.patch_check.by_hand;
  const auto own = std::ranges::find(by_hand, change.set, &ChangeByHand::set);
  if (own == by_hand.end()) return {};
  if (own->why != no_safe_edit) return "; not in the patch: " + own->why;
  return advice.patch.empty() ? "" : "; not in the patch";
}

void add_changes(Entry& entry, const std::vector<SettingChange>& changes, const Advice& advice) {
  // Clients that share a file need one line only.
  for (const auto& change : changes) {
    const auto is_same = [&change](const SettingChange& other) {
      return other.written == change.written && other.file == change.file &&
             other.line == change.line;
    };
    if (&*std::ranges::find_if(changes, is_same) != &change) continue;
    const auto others = std::ranges::count_if(changes, is_same) - 1;
    entry.add(Label::set, format("{} in {}{} ({}{}; {}){}", change.written,
                                 change.file.empty() ? advice.scenario : change.file,
                                 change.line > 0 ? format(":{}", change.line) : "", change.owner,
                                 others > 0 ? format(" and {} more", others) : "",
                                 change.was.empty() ? "not set now" : "now " + change.was,
                                 patch_remark(change, advice)));
  }
}

Entry entry_of(const std::vector<const Fix*>& fixes, std::size_t place, const Advice& advice) {
  const auto& fix = *fixes[place];
  Entry entry{format("{}. {}", place + 1, settings_text(fix.changes))};
  add_changes(entry, fix.changes, advice);
  auto result = format("{}: {} of {} runs before, {} of {} after", harm_text(fix.symptom),
                       fix.runs.before, fix.seeds, fix.runs.after + fix.runs.fresh.value_or(0),
                       fix.seeds + advice.fresh_seeds);
  if (fix.still_harmed > fix.runs.after)
    result += format("; another cause remains in {} of those {}", fix.still_harmed - fix.runs.after,
                     fix.runs.before);
  entry.add(fix.runs.after + fix.runs.fresh.value_or(0) == 0 ? Label::fixes : Label::reduces,
            result);
  add_needs(entry, fix.example, advice);
  for (const auto& [kind, before, after, fresh] : fix.effects) {
    if (kind != fix.symptom.kind && is_clear_rise(after, before))
      entry.add(Label::also,
                format("{}: in {} of {} runs, was {}", title_of(kind), after, fix.seeds, before),
                Shown::never);
  }
  add_costs(entry, fix, fix.seeds);
  if (fix.holds_when_harder)
    entry.add(Label::holds, "also with faults ten times as long, and under ten times the load",
              Shown::never);
  for (const auto& limit : fix.limits) entry.add(Label::limit, limit, Shown::with_room);
  // The search finds the changes in another order than they are ranked in.
  std::vector<std::string> later;
  for (auto at = place + 1; at < fixes.size(); ++at) {
    if (fixes[at] < &fix) later.push_back(std::to_string(at + 1));
  }
  if (!later.empty())
    entry.add(Label::note, format("Measured with change {} applied.", joined(later)), Shown::never);
  for (const auto& note : fix.notes)
    entry.add(Label::note, note, contains(fix.code_changes, note) ? Shown::always : Shown::mostly);
  add_evidence(entry, fix.symptom, fix.example, Shown::with_room);
  return entry;
}

}  // namespace

std::string headline_of(const Advice& advice) {
  if (!advice.stopped_by.empty())
    return "STOPPED. The pipeline fails without any fault, so fix this first: " + advice.stopped_by;
  const auto* start = advice.complete ? "" : "INCOMPLETE. ";
  const auto is_harmed = [](const Survival& cell) {
    return cell.after.value_or(cell.outcome) != report::HarmKind::none;
  };
  const auto* other_faults = std::ranges::any_of(advice.matrix, is_harmed)
                                 ? " The pipeline does not pass every single fault below."
                                 : "";
  // Any other outage is among the remaining harms.
  const auto outages = std::ranges::find(advice.harms, report::HarmKind::outage, &Frequency::kind);
  const auto waiting =
      outages == advice.harms.end() ? 0 : outages->after + outages->fresh.value_or(0);
  if (advice.fixes.empty() && advice.remaining.empty()) {
    if (waiting == 0)
      return format("{}No harm found in {}.{}", start, counted(advice.seeds, "run"), other_faults);
    return format("{}{} of {} had an outage, but only while the injected faults lasted.{}", start,
                  waiting, counted(advice.seeds, "run"), other_faults);
  }
  const auto fixes = counted(std::ssize(advice.fixes), "verified change");
  std::vector<std::string> left;
  for (const auto& each : advice.remaining) {
    if (!contains(left, title_of(each.symptom.kind))) left.push_back(title_of(each.symptom.kind));
  }
  if (left.empty())
    return format(
        "{}{}. No harm remains in {} runs{}.{}", start, fixes, advice.seeds + advice.fresh_seeds,
        waiting > 0 ? ", except outages while the injected faults last" : "", other_faults);
  const auto rest = std::ranges::any_of(advice.remaining, needs_code_change)
                        ? format("Your program needs a change. No setting fixes: {}.", joined(left))
                        : format("No fix found for: {}.", joined(left));
  return advice.fixes.empty() ? start + rest : format("{}{}. {}", start, fixes, rest);
}

std::vector<std::vector<std::string>> table_of(const Advice& advice) {
  if (advice.harms.empty()) return {};
  std::vector<std::vector<std::string>> rows{
      {format("runs hit, of {}", advice.seeds), "before", "after",
       advice.fresh_seeds == advice.seeds ? "new seeds"
                                          : format("{} new seeds", advice.fresh_seeds)}};
  for (const auto& harm : advice.harms) {
    rows.push_back({title_of(harm.kind), std::to_string(harm.before), std::to_string(harm.after),
                    std::to_string(harm.fresh.value_or(0))});
  }
  for (auto& row : rows) row.resize(advice.fixes.empty() ? 2 : 4);
  return rows;
}

std::vector<Entry> entries_of(const Advice& advice) {
  std::vector<Entry> entries;
  const auto fixes = ranked(advice.fixes);
  for (std::size_t at = 0; at < fixes.size(); ++at) entries.push_back(entry_of(fixes, at, advice));
  for (const auto* remainder : ranked(advice.remaining)) {
    const auto& left = *remainder;
    Entry entry{format(
        "{}: {}, {}", needs_code_change(left) ? "Change your code" : "Not fixed",
        harm_text(left.symptom),
        left.runs == 0 ? "outside the hunted seeds"
                       : format("in {} of {} runs", left.runs, advice.seeds + advice.fresh_seeds))};
    add_needs(entry, left.example, advice);
    for (const auto& note : left.notes)
      entry.add(Label::note, note, contains(left.rejections, note) ? Shown::never : Shown::mostly);
    if (left.postponed) {
      entry.add(Label::stopgap, format("This only postpones the harm, which returns {}:",
                                       left.postponed->returns_if));
      add_changes(entry, left.postponed->changes, advice);
    }
    add_evidence(entry, left.symptom, left.example, Shown::always);
    if (!left.example) entry.add(Label::run, left.reproduce, Shown::never);
    entries.push_back(std::move(entry));
  }
  for (const auto& line : advice.not_checked) entries.push_back({"Not checked: " + line});
  return entries;
}

std::string verification_text(const PatchCheck& check) {
  auto text = format("The patch is verified on a copy: {} changed",
                     counted(std::ssize(check.changes) + std::ssize(check.shared), "setting"));
  if (!check.shared.empty())
    text += format(" ({} of workloads that share a line)", check.shared.size());
  if (!check.examples.empty())
    text += format(", {} fixed{}", counted(std::ssize(check.examples), "example"),
                   check.by_hand.empty() ? "" : " with the other changes");
  return text + ".";
}

std::string effort_of(const Advice& advice) {
  const auto range = [](std::uint64_t first, std::int64_t count) {
    return format("{}..{}", first, first + static_cast<std::uint64_t>(count) - 1);
  };
  const auto added = std::ssize(advice.added_seeds);
  return format(
      "Tried {} in {}: seeds {}{}. {}", counted(advice.configurations, "configuration"),
      counted(advice.runs, "run"),
      range(advice.first_seed, advice.seeds - added) +
          (added > 0 ? format(", {} more that show a rare harm", added) : ""),
      advice.fresh_seeds > 0
          ? ", and fresh seeds " + range(advice.first_fresh_seed, advice.fresh_seeds)
          : "",
      advice.random_faults
          ? "Counts are hits of deliberate attacks, not probabilities. Rarer harm needs more "
            "--seeds."
          : "Only scripted faults were injected; --set faults.mix=aimed adds random ones.");
}

std::string text_of(const Advice& advice, std::size_t columns) {
  const auto paragraph = [columns](const std::string& text, std::size_t indent) {
    return report::wrapped(report::readable(text), std::max<std::size_t>(columns, 40) - indent,
                           std::string(indent, ' ')) +
           "\n";
  };
  auto text = paragraph(headline_of(advice), 0);
  for (const auto& line : report::covers_lines(advice.covers, columns)) text += line + "\n";
  for (const auto& line : report::question_lines(advice.questions)) text += paragraph(line, 2);
  if (!advice.harms.empty()) text += "\n";
  for (const auto& row : table_of(advice)) {
    text += format("   {:<24}", row.front());
    for (std::size_t at = 1; at < row.size(); ++at) text += format("{:>13}", row[at]);
    text += "\n";
  }
  for (const auto& entry : entries_of(advice)) {
    text += "\n" + paragraph(entry.title, 3);
    for (const auto& [label, row, shown] : entry.rows)
      text += format("   {:<9}{}", name_of(label),
                     label == Label::run ? row + "\n" : paragraph(row, 12));
  }
  text += matrix_text(advice, false) + "\n" + paragraph(effort_of(advice), 0);
  return advice.verify.empty() ? text : format("{}With all changes:\n  {}\n", text, advice.verify);
}

std::string markdown_of(const Advice& advice) {
  using report::markdown_escaped;
  auto text = format("### logquake advise: {}\n\n{}\n\n", markdown_escaped(advice.scenario),
                     headline_of(advice));
  for (const auto& line : report::covers_lines(advice.covers))
    text += markdown_escaped(line) + "\n\n";
  for (const auto& line : report::question_lines(advice.questions))
    text += markdown_escaped(line) + "\n\n";
  const auto table = table_of(advice);
  for (const auto& row : table) {
    text += format("| {} |\n", joined(row, " | "));
    if (&row == table.data()) text += row.size() == 2 ? "|---|---:|\n" : "|---|---:|---:|---:|\n";
  }
  for (const auto& entry : entries_of(advice)) {
    text += format("\n#### {}\n\n", markdown_escaped(entry.title));
    for (const auto& [label, row, shown] : entry.rows)
      text += format("- **{}:** {}\n", name_of(label), markdown_escaped(row));
  }
  if (!advice.matrix.empty()) text += format("\n```{}```\n", matrix_text(advice, false));
  if (advice.patch_check.verified) text += format("\n{}\n", verification_text(advice.patch_check));
  text += format("\n{}\n", effort_of(advice));
  return advice.verify.empty() ? text
                               : format("{}\n    {}\n", text, report::readable(advice.verify));
}

}  // namespace logquake::scenario::advice
