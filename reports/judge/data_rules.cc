// The harms that fail a run without any `forbid`.
#include <algorithm>
#include <utility>

#include "reports/judge/findings.h"
#include "reports/judge/rules.h"
#include "sim/base/phrase.h"

namespace logquake::report {
namespace {

/// Returns the narrowest allowance that covers the finding.
Allowance allowance_for(const Finding& finding) {
  // The entries "run.*" only describe a harm.
  const bool has_cause = !finding.entry.empty() && !finding.entry.starts_with("run.");
  const auto& scopes = finding.scopes();
  return {has_cause ? finding.entry : std::string(name_of(finding.harm)),
          scopes.empty() ? "" : scopes.front()};
}

/// A dead link or a doubt says more about waiting items than their count does.
bool never_arrives(const Finding& finding, const Bans& bans, const RunEnd& end,
                   const Judgement& result) {
  const auto covers_it = [&finding](const Allowance& each) {
    return each.covers(Harm::outage, finding.entry, finding.scopes());
  };
  return finding.is_pending() && end.phase == RunEnd::Phase::settled && !end.has_failed_program &&
         !bans.allows_dead_links && std::ranges::none_of(bans.allowances, covers_it) &&
         result.doubts.empty() && std::ranges::none_of(result.links, &LinkStatus::is_dead);
}

bool fails(const Finding& finding, const Bans& bans, const RunEnd& end, const Judgement& result) {
  // The checker of a `leads-to` knows how many outputs the user expects.
  if (finding.flow != nullptr ? finding.flow->kind == PipelineStage::leads_to
                              : finding.anomaly->is_indirect)
    return false;
  return bans.fails_by_default(finding.harm, finding.entry, finding.scopes()) ||
         never_arrives(finding, bans, end, result);
}

}  // namespace

void judge_data(const RunReport& observed, const Bans& bans, const RunEnd& end, Judgement& result) {
  if (!bans.protects_data) return;
  // A failed run lists no doubts, but one of them may explain the harm.
  std::string doubts;
  for (const auto& doubt : result.doubts) doubts += doubt.why + "\n";
  for (const auto& finding : findings_of(observed)) {
    if (!fails(finding, bans, end, result)) continue;
    const bool is_counted = finding.flow != nullptr;
    const auto allow = finding.allowed_by.empty() ? "" : allowance_for(finding).text();
    auto message =
        is_counted ? sentence_of_cause(*finding.flow, *finding.cause) : finding.anomaly->message;
    if (!allow.empty()) message += Phrase("; to accept this: --allow {}", allow);
    result.violations.push_back(
        {.checker = std::string(ledger_checker),
         .message = std::move(message),
         .at = Instant(observed.simulated),
         .facts = is_counted ? finding.cause->facts : finding.anomaly->facts,
         .detail = std::exchange(doubts, {}),
         .forbidden = Anomaly{.count = 0, .harm = finding.harm},
         .allow = allow});
  }
}

}  // namespace logquake::report
