// What the ledger's flows mean for the verdict.
#include <algorithm>
#include <set>

#include "reports/judge/findings.h"
#include "reports/judge/rules.h"
#include "reports/plain_text.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::report {
namespace {

bool is_counted_in_flows(Harm harm) {
  return harm == Harm::loss || harm == Harm::duplicates || harm == Harm::reordering ||
         harm == Harm::divergence || harm == Harm::staleness;
}

bool bans_cause(const Ban& ban, const Flow& flow, const FlowCause& cause) {
  if (ban.harm == Harm::outage)
    return cause.harm == Harm::outage && flow.kind != PipelineStage::outside && !cause.is_upstream;
  // Without a scope the flow that counts the same items first is the one to report.
  if (!is_counted_in_flows(ban.harm) || (cause.is_upstream && ban.scope.empty())) return false;
  if (cause.harm == Harm::divergence)
    return ban.harm == Harm::divergence || ban.harm == Harm::staleness;
  // A copy that lacks rows has diverged from its source, too.
  const bool is_copy = flow.kind == PipelineStage::copy || flow.kind == PipelineStage::replicate;
  return ban.harm == cause.harm ||
         (is_copy && cause.harm == Harm::loss && ban.harm == Harm::divergence);
}

bool add_once(std::vector<const FlowCause*>& causes, const FlowCause& cause) {
  if (std::ranges::count(causes, &cause) > 0) return false;
  causes.push_back(&cause);
  return true;
}

class FlowRules {
 public:
  FlowRules(const RunReport& observed, Judgement& result) : observed_(observed), result_(result) {}

  void apply(const Ban& ban) {
    bool has_data = false;
    std::set<std::string> scopes;
    for (const auto& flow : observed_.flows) {
      scopes.insert(flow.scopes.begin(), flow.scopes.end());
      if (!ban.matches(flow.scopes)) continue;
      has_data = has_data || flow.total > 0;
      apply(ban, flow);
    }
    if (has_data || (ban.scope.empty() && !is_counted_in_flows(ban.harm))) return;
    doubt(DoubtKind::no_work,
          Phrase("--forbid {} had nothing to check: {}", ban.text(),
                 ban.scope.empty() || scopes.empty()
                     ? Phrase("no record was acknowledged and no row committed")
                     : Phrase("the run has data in {}", joined({scopes.begin(), scopes.end()}))));
  }

  void require_causes(const Flow& flow) {
    if (!flow.adds_up())
      doubt(DoubtKind::inconsistent, Phrase("the columns from {} to {} do not add up to its {}",
                                            flow.from, flow.to, counted(flow.total, flow.unit)));
    for (const auto& cause : flow.causes) {
      if (cause.allowed_by.empty() && !cause.is_upstream)
        doubt(DoubtKind::unexplained,
              Phrase("no setting or fault explains it: {}", sentence_of_cause(flow, cause)));
    }
  }

 private:
  void apply(const Ban& ban, const Flow& flow) {
    // Real consumers stop when their test does, and only a `leads-to` knows what they are to do.
    const bool is_outside = flow.kind == PipelineStage::outside;
    if (is_counted_in_flows(ban.harm) && !is_outside && !flow.not_checked.empty() &&
        flow.kind != PipelineStage::leads_to)
      doubt(DoubtKind::not_checked, Phrase("--forbid {} cannot be checked from {} to {}: {}",
                                           ban.text(), flow.from, flow.to, flow.not_checked));
    const bool must_arrive = is_counted_in_flows(ban.harm) && ban.harm != Harm::duplicates &&
                             ban.harm != Harm::reordering &&
                             (!is_outside || dead_end_of(flow, observed_.anomalies) != nullptr);
    for (const auto& cause : flow.causes) {
      if (bans_cause(ban, flow, cause) && add_once(forbidden_, cause))
        result_.violations.push_back(
            {.checker = std::string(ledger_checker),
             .message = Phrase("forbidden by this scenario: {}", sentence_of_cause(flow, cause)),
             .at = Instant(observed_.simulated),
             .facts = cause.facts,
             .forbidden = Anomaly{.count = 0, .harm = cause.harm}});
      if (must_arrive && cause.harm == Harm::outage && add_once(doubted_, cause))
        doubt(DoubtKind::not_checked, Phrase("--forbid {} cannot be checked: {}", ban.text(),
                                             sentence_of_cause(flow, cause)));
    }
  }

  void doubt(DoubtKind kind, const Phrase& why) {
    result_.doubts.push_back({kind, Phrase("{}: {}", ledger_checker, why)});
  }

  const RunReport& observed_;
  Judgement& result_;
  std::vector<const FlowCause*> forbidden_;
  std::vector<const FlowCause*> doubted_;
};

}  // namespace

Phrase sentence_of_cause(const Flow& flow, const FlowCause& cause) {
  const Phrase state = cause.harm == Harm::loss         ? "lost"
                       : cause.harm == Harm::duplicates ? "duplicated"
                       : cause.harm == Harm::reordering ? Phrase("out of order")
                       : cause.harm == Harm::divergence ? Phrase("stale or wrong")
                                                        : Phrase("still pending");
  const bool names_setting = !cause.allowed_by.empty() && cause.harm != Harm::outage;
  return Phrase("{} of {} from {} to {} {} {}{}: {}", grouped(cause.count),
                counted(flow.total, flow.unit), flow.from, flow.to, cause.count == 1 ? "is" : "are",
                state, names_setting ? Phrase(" ({})", cause.allowed_by) : "", cause.why);
}

bool is_forbidden(const Bans& bans, const Flow& flow, const FlowCause& cause) {
  return (!cause.is_upstream && bans.fails_by_default(cause.harm, cause.entry, flow.scopes)) ||
         std::ranges::any_of(bans.harms, [&](const Ban& ban) {
           return ban.matches(flow.scopes) && bans_cause(ban, flow, cause);
         });
}

void judge_flows(const RunReport& observed, const Bans& bans, const RunEnd& end,
                 Judgement& result) {
  if (observed.flows.empty() && bans.internal.empty()) return;  // a plugin without a ledger
  FlowRules rules(observed, result);
  for (const auto& ban : bans.harms) {
    // The ledger leaves internal topics to the checkers.
    const auto is_named = [&ban](const std::string& scope) { return ban.matches({scope}); };
    if (!ban.scope.empty() && std::ranges::any_of(bans.internal, is_named)) continue;
    if (ban.harm != Harm::outage || !end.has_failed_program) rules.apply(ban);
  }
  for (const auto& flow : observed.flows) rules.require_causes(flow);
}

}  // namespace logquake::report
