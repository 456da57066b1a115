#include "reports/outcome.h"

#include <algorithm>

#include "reports/plain_text.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::report {
namespace {

HarmTotal& total_for(std::vector<HarmTotal>& totals, Harm harm, std::uint64_t seed) {
  auto place = std::ranges::lower_bound(totals, harm, {}, &HarmTotal::harm);
  if (place == totals.end() || place->harm != harm)
    place = totals.insert(place, {.harm = harm, .runs = 0, .first_seed = seed});
  return *place;
}

void add_reason(HarmTotal& total, const std::string& allowed_by) {
  if (!allowed_by.empty() && std::ranges::count(total.allowed_by, allowed_by) == 0)
    total.allowed_by.push_back(allowed_by);
}

/// A filter drops records on purpose, and ZooKeeper promises no more than its reads and locks give.
bool is_headline_harm(Harm harm) {
  return harm != Harm::filtering && harm != Harm::stale_reads && harm != Harm::lost_locks;
}

bool is_from_program(const RunReport& report, const Flow& flow, const FlowCause& cause) {
  // A `leads-to` with at-most-once passes with a loss, which is then by design.
  const bool breaks_leads_to =
      flow.kind == "leads-to" && cause.harm == Harm::loss && report.verdict == Verdict::violated;
  return cause.is_program_bug() ||
         (cause.allowed_by == by_application && (flow.kind == "outside" || breaks_leads_to));
}

/// The setting behind a dead end of this flow, or else the last symptom.
std::string why_undelivered(const RunReport& report, const Flow& flow, const FlowCause& cause) {
  for (const auto& anomaly : report.anomalies) {
    const bool is_of_flow =
        std::ranges::find_first_of(anomaly.scopes, flow.scopes) != anomaly.scopes.end();
    const bool is_dead_end = anomaly.checker == "liveness" || anomaly.checker == "known-hazards";
    if (is_dead_end && (is_of_flow || anomaly.scopes.empty()) && !anomaly.allowed_by.empty())
      return anomaly.allowed_by;
  }
  return cause.why;
}

}  // namespace

std::vector<HarmTotal> outcome_of(const RunReport& report) {
  std::vector<HarmTotal> totals;
  const auto add = [&](Harm harm, const std::string& unit, std::int64_t count,
                       const std::string& allowed_by, bool is_program_bug = false) {
    auto& total = total_for(totals, harm, report.seed);
    total.runs = 1;
    total.counts[unit] += count;
    if (is_program_bug) total.by_program += count;
    add_reason(total, allowed_by);
  };
  std::vector<Harm> in_ledger;
  for (const auto& flow : report.flows) {
    for (const auto& cause : flow.causes) {
      in_ledger.push_back(cause.harm);
      if (cause.harm == Harm::divergence) in_ledger.push_back(Harm::staleness);
      // A real consumer stops when its test does, and a failed run before its data has arrived.
      const bool is_cut_short = flow.kind == "outside" || report.verdict != Verdict::passed;
      if (cause.is_upstream || !is_headline_harm(cause.harm) ||
          (cause.harm == Harm::outage && is_cut_short))
        continue;
      if (cause.harm == Harm::outage) {
        add(cause.harm, "undelivered " + flow.unit, cause.count,
            why_undelivered(report, flow, cause));
      } else {
        add(cause.harm, flow.unit, cause.count, cause.allowed_by,
            is_from_program(report, flow, cause));
      }
    }
  }
  for (const auto& anomaly : report.anomalies) {
    if (!anomaly.harm || anomaly.is_internal || !is_headline_harm(*anomaly.harm)) continue;
    // The ledger counts neither failed sends nor a program's crashes, which have units of their own.
    if (anomaly.unit.empty() && std::ranges::count(in_ledger, *anomaly.harm) > 0) continue;
    const auto unit = !anomaly.unit.empty()           ? anomaly.unit
                      : !anomaly.item.empty()         ? anomaly.item
                      : anomaly.checker == "liveness" ? "stall"
                                                      : anomaly.checker + " finding";
    add(*anomaly.harm, unit, anomaly.count, anomaly.allowed_by, anomaly.is_program_bug());
  }
  return totals;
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

std::string amount_text(const HarmTotal& total, std::int64_t runs) {
  constexpr std::size_t most_reasons = 3;  // chosen: a swarm has dozens
  std::string text;
  for (const auto& [unit, count] : total.counts)
    text += (text.empty() ? "" : " and ") + counted(count, unit);
  if (runs > 0) text += format(" in {} of {}", grouped(total.runs), counted(runs, "run"));
  const auto& reasons = total.allowed_by;
  for (std::size_t at = 0; at < std::min(reasons.size(), most_reasons); ++at)
    text += (at == 0 ? " (" : "; ") + reasons[at];
  if (reasons.size() > most_reasons) text += format("; {} more", reasons.size() - most_reasons);
  return reasons.empty() ? text : text + ")";
}

std::string_view title_of(Harm harm) {
  switch (harm) {
    case Harm::loss:
      return "data loss";
    case Harm::divergence:
    case Harm::staleness:
      return "stale or wrong data";
    case Harm::outage:
      return "an outage";
    case Harm::imprecision:
      return "loss of precision";
    case Harm::double_runs:
      return "double runs of a job";
    default:
      return name_of(harm);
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
      is_allowed ? "" : blame_text(first).substr(title.size()), amount_text(first, runs),
      is_allowed ? "this configuration allows it" : "nothing forbids it", name_of(first.harm));
  for (std::size_t at = 1; at < outcome.size(); ++at)
    text += format(" Also {}: {}.",
                   outcome[at].by_program > 0 ? blame_text(outcome[at])
                                              : std::string(title_of(outcome[at].harm)),
                   amount_text(outcome[at], runs));
  return text;
}

bool has_passed_with_harm(const RunReport& report) {
  return report.verdict == Verdict::passed && !outcome_of(report).empty();
}

std::vector<std::string> not_checked_of(const RunReport& report) {
  std::vector<std::string> lines;
  for (const auto& flow : report.flows) {
    if (!flow.not_checked.empty())
      lines.push_back(format("{} to {}: {}", flow.from, flow.to, flow.not_checked));
  }
  return lines;
}

std::string cause_text(const FlowCause& cause) {
  const auto* state = cause.harm == Harm::loss         ? "lost"
                      : cause.harm == Harm::duplicates ? "duplicated"
                      : cause.harm == Harm::reordering ? "out of order"
                      : cause.harm == Harm::divergence ? "stale or wrong"
                      : cause.harm == Harm::filtering  ? "removed"
                                                       : "pending";
  const bool names_setting = !cause.allowed_by.empty() && cause.harm != Harm::outage;
  return format("{} {}{}: {}", grouped(cause.count), state,
                names_setting ? format(" ({})", cause.allowed_by) : "", cause.why);
}

}  // namespace logquake::report
