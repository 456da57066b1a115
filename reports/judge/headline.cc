// The findings of one run or of many, added up and put into words.
#include <algorithm>

#include "reports/account_text.h"
#include "reports/judge/findings.h"
#include "reports/judge/judge.h"
#include "reports/outcome.h"
#include "reports/plain_text.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::report {
namespace {

constexpr const char* dead_link_unit = "dead link";

HarmTotal& total_for(std::vector<HarmTotal>& totals, Harm harm, std::uint64_t seed) {
  auto place = std::ranges::lower_bound(totals, harm, {}, &HarmTotal::harm);
  if (place == totals.end() || place->harm != harm)
    place = totals.insert(place, {.harm = harm, .runs = 0, .first_seed = seed});
  return *place;
}

void add_reason(HarmTotal& total, const Phrase& allowed_by) {
  if (!allowed_by.empty() && std::ranges::count(total.allowed_by, allowed_by) == 0)
    total.allowed_by.push_back(allowed_by);
}

/// ZooKeeper promises no more than its reads and locks give.
bool is_headline_harm(Harm harm) { return harm != Harm::stale_reads && harm != Harm::lost_locks; }

/// Leaves out what is between the first ": " and the last cause of a Java exception.
std::string root_cause_text(std::string error) {
  const auto subject_end = error.find(": ");
  constexpr std::string_view caused_by = "\nCaused by: ";
  if (const auto last = error.rfind(caused_by); last != std::string::npos && subject_end < last)
    error.erase(subject_end + 2, last + caused_by.size() - subject_end - 2);
  std::ranges::replace(error, '\n', ' ');
  return error.substr(0, error.find_last_not_of(' ') + 1);
}

Phrase with_root_causes(const Phrase& error) {
  if (error.pattern().empty()) return root_cause_text(error);
  std::vector<Phrase> arguments;
  for (const auto& each : error.arguments()) arguments.push_back(with_root_causes(each));
  return Phrase::filled(error.pattern(), std::move(arguments));
}

std::string also_text(const HarmTotal& total, std::int64_t runs) {
  return format(" Also {}: {}.",
                total.by_program > 0 ? blame_text(total) : std::string(title_of(total.harm)),
                amount_text(total, runs));
}

std::string dead_link_headline(const RunReport& report, const LinkStatus& link) {
  auto text = "OUTAGE: " + dead_link_text(link).text();
  if (!text.ends_with('.')) text += '.';
  if (!link.allowed_by.empty()) text += format(" Cause: {}.", link.allowed_by);
  const auto is_own = [](const Violation& each) { return each.checker == dead_link_checker; };
  if (std::ranges::any_of(report.violations, is_own)) {
    text += " VIOLATED because it does not recover by itself.";
  } else if (report.verdict == Verdict::passed) {
    text += " PASSED because the scenario has allow-dead-links; --forbid outage fails on it.";
  } else {
    text += format(" {} for the reasons below.", upper_case(name_of(report.verdict)));
  }
  for (const auto& other : report.links) {
    if (other.is_dead && &other != &link) text += format(" Also dead: {}.", other.link);
  }
  for (auto total : outcome_of(report)) {
    if (total.harm != Harm::outage) {
      text += also_text(total, 0);
      continue;
    }
    std::erase_if(total.allowed_by, [&link](const auto& reason) {
      return reason == link.error || reason == link.allowed_by;
    });
    for (const auto* unit : {dead_link_unit, uncounted_unit}) total.counts.erase(unit);
    if (!total.counts.empty()) text += format(" In all: {}.", amount_text(total));
  }
  return text;
}

std::string harms_beside_doubt(const RunReport& report) {
  std::string text;
  for (const auto& total :
       report.verdict == Verdict::unknown ? outcome_of(report) : std::vector<HarmTotal>())
    text += also_text(total, 0);
  return text.empty() ? text : text.substr(1);
}

}  // namespace

Phrase root_cause_line(const Phrase& error) {
  auto text = root_cause_text(error);
  return text == error ? error : with_root_causes(error).spelt(std::move(text));
}

std::vector<HarmTotal> outcome_of(const RunReport& report) {
  std::vector<HarmTotal> totals;
  for (const auto& finding : findings_of(report)) {
    if (finding.is_internal() || !is_headline_harm(finding.harm)) continue;
    auto& total = total_for(totals, finding.harm, report.seed);
    total.counts[finding.unit] += finding.count;
    if (finding.is_program_bug) total.by_program += finding.count;
    add_reason(total, finding.allowed_by);
  }
  for (const auto& link : report.links) {
    if (link.is_dead) ++total_for(totals, Harm::outage, report.seed).counts[dead_link_unit];
  }
  for (auto& total : totals) total.runs = 1;
  return totals;
}

Phrase dead_link_state(const LinkStatus& link) {
  if (link.state == LinkState::failed) return Phrase("{} has stopped", link.link);
  if (link.state == LinkState::retrying) return Phrase("{} keeps failing", link.link);
  return Phrase("{} is stuck", link.link);
}

Phrase dead_link_text(const LinkStatus& link) {
  return Phrase("{}: {}", dead_link_state(link), root_cause_line(link.error));
}

std::string harm_headline(const RunReport& report) {
  const auto dead = std::ranges::find(report.links, true, &LinkStatus::is_dead);
  if (dead != report.links.end() && report.verdict != Verdict::crashed &&
      report.verdict != Verdict::nondeterministic)
    return dead_link_headline(report, *dead);
  return has_passed_with_harm(report) ? passed_text(outcome_of(report)) : "";
}

std::string headline_of(const RunReport& report) {
  if (auto harm = harm_headline(report); !harm.empty()) return harm;
  if (report.verdict == Verdict::passed) {
    const auto warning = health_warning(report);
    return warning.empty() ? "PASSED" : format("PASSED, but {}", warning);
  }
  const bool has_violation = report.verdict == Verdict::violated && !report.violations.empty();
  const auto harms = harms_beside_doubt(report);
  return format("{}: {}{}{}", upper_case(name_of(report.verdict)),
                has_violation ? report.violations.front().message : report.stop,
                harms.empty() ? "" : ". ", harms);
}

void add_outcome(std::vector<HarmTotal>& all, const std::vector<HarmTotal>& more) {
  for (const auto& each : more) {
    auto& total = total_for(all, each.harm, each.first_seed);
    total.runs += each.runs;
    total.by_program += each.by_program;
    total.first_seed = std::min(total.first_seed, each.first_seed);
    for (const auto& [unit, count] : each.counts) total.counts[unit] += count;
    for (const auto& allowed_by : each.allowed_by) add_reason(total, allowed_by);
  }
}

Phrase amount_text(const HarmTotal& total, std::int64_t runs) {
  constexpr std::size_t most_reasons = 3;  // chosen: a swarm has dozens
  Phrase text;
  for (const auto& [unit, count] : total.counts) {
    if (unit != uncounted_unit)
      text += (text.empty() ? "" : Phrase(" and ")) + counted(count, unit);
  }
  if (text.empty()) {
    text = Phrase("reported by a checker");
  } else if (total.runs > 1 && total.counts.contains(std::string(uncounted_unit))) {
    text = Phrase("at least {}", text);
  }
  if (runs > 0) text += Phrase(" in {} of {}", grouped(total.runs), counted(runs, "run"));
  const auto& reasons = total.allowed_by;
  for (std::size_t at = 0; at < std::min(reasons.size(), most_reasons); ++at)
    text += (at == 0 ? " (" : "; ") + root_cause_line(reasons[at]);
  if (reasons.size() > most_reasons) text += Phrase("; {} more", reasons.size() - most_reasons);
  return reasons.empty() ? text : text + ")";
}

Phrase title_of(Harm harm) {
  switch (harm) {
    case Harm::loss:
      return Phrase("data loss");
    case Harm::divergence:
    case Harm::staleness:
      return Phrase("stale or wrong data");
    case Harm::outage:
      return Phrase("an outage");
    case Harm::imprecision:
      return Phrase("loss of precision");
    case Harm::double_runs:
      return Phrase("double runs of a job");
    default:
      return Phrase::translatable(name_of(harm));
  }
}

std::string blame_text(const HarmTotal& total) {
  std::int64_t all = 0;
  for (const auto& [unit, count] : total.counts) all += count;
  const auto* blame = total.by_program == 0    ? " that this configuration allows"
                      : total.by_program < all ? ", partly from a bug in your program"
                                               : " from a bug in your program";
  return std::string(title_of(total.harm)) + blame;
}

std::string passed_text(const std::vector<HarmTotal>& outcome, std::int64_t runs) {
  if (outcome.empty()) return "PASSED";
  const auto& first = outcome.front();
  const auto title = title_of(first.harm);
  const bool is_allowed = first.by_program == 0;
  auto text = format(
      "{}{}: {}. PASSED, because {}; --forbid {} fails on it.",
      first.harm == Harm::outage ? "OUTAGE" : upper_case(title),
      is_allowed ? "" : blame_text(first).substr(title.text().size()), amount_text(first, runs),
      is_allowed ? "this configuration allows it" : "nothing forbids it", name_of(first.harm));
  for (std::size_t at = 1; at < outcome.size(); ++at) text += also_text(outcome[at], runs);
  return text;
}

bool has_passed_with_harm(const RunReport& report) {
  return report.verdict == Verdict::passed && !outcome_of(report).empty();
}

std::vector<Phrase> not_checked_of(const RunReport& report) {
  std::vector<Phrase> lines;
  for (const auto& flow : report.flows) {
    if (!flow.not_checked.empty())
      lines.push_back(Phrase("{} to {}: {}", flow.from, flow.to, flow.not_checked));
    if (!flow.not_compared.empty())
      lines.push_back(
          Phrase("{} to {}: the values of {}, which a transformation or a connector converts",
                 flow.from, flow.to, joined(flow.not_compared)));
  }
  return lines;
}

Phrase cause_text(const FlowCause& cause) {
  const Phrase state = cause.harm == Harm::loss         ? "lost"
                       : cause.harm == Harm::duplicates ? "duplicated"
                       : cause.harm == Harm::reordering ? Phrase("out of order")
                       : cause.harm == Harm::divergence ? Phrase("stale or wrong")
                       : cause.harm == Harm::filtering  ? "removed"
                                                        : "pending";
  const bool names_setting = !cause.allowed_by.empty() && cause.harm != Harm::outage;
  return Phrase("{} {}{}: {}", grouped(cause.count), state,
                names_setting ? Phrase(" ({})", cause.allowed_by) : "", cause.why);
}

}  // namespace logquake::report
