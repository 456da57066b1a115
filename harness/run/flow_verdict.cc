#include "harness/run/flow_verdict.h"

#include <algorithm>
#include <set>

#include "reports/outcome.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

using report::Harm;

bool is_counted_in_flows(Harm harm) {
  return harm == Harm::loss || harm == Harm::duplicates || harm == Harm::reordering ||
         harm == Harm::divergence || harm == Harm::staleness;
}

bool bans_cause(const Ban& ban, const report::Flow& flow, const report::FlowCause& cause) {
  if (ban.harm == Harm::outage)
    return cause.harm == Harm::outage && flow.kind != "outside" && !cause.is_upstream;
  // Without a scope the flow that counts the same items first is the one to report.
  if (!is_counted_in_flows(ban.harm) || (cause.is_upstream && ban.scope.empty())) return false;
  if (cause.harm == Harm::divergence)
    return ban.harm == Harm::divergence || ban.harm == Harm::staleness;
  // A copy that lacks rows has diverged from its source, too.
  const bool is_copy = flow.kind == "copy" || flow.kind == "replicate";
  return ban.harm == cause.harm ||
         (is_copy && cause.harm == Harm::loss && ban.harm == Harm::divergence);
}

std::string sentence_of_cause(const report::Flow& flow, const report::FlowCause& cause) {
  const auto* state = cause.harm == Harm::loss         ? "lost"
                      : cause.harm == Harm::duplicates ? "duplicated"
                      : cause.harm == Harm::reordering ? "out of order"
                      : cause.harm == Harm::divergence ? "stale or wrong"
                                                       : "still pending";
  const bool names_setting = !cause.allowed_by.empty() && cause.harm != Harm::outage;
  return format("{} of {} from {} to {} {} {}{}: {}", report::grouped(cause.count),
                report::counted(flow.total, flow.unit), flow.from, flow.to,
                cause.count == 1 ? "is" : "are", state,
                names_setting ? format(" ({})", cause.allowed_by) : "", cause.why);
}

void judge_ban(const Ban& ban, const std::vector<report::Flow>& flows, Findings& findings,
               std::set<const report::FlowCause*>& reported) {
  bool has_data = false;
  std::set<std::string> scopes;
  for (const auto& flow : flows) {
    scopes.insert(flow.scopes.begin(), flow.scopes.end());
    if (!ban.matches(flow.scopes)) continue;
    has_data = has_data || flow.total > 0;
    // Real consumers stop when their test does, and only a `leads-to` knows what they are to do.
    const bool must_arrive = flow.kind != "outside" && is_counted_in_flows(ban.harm);
    if (must_arrive && !flow.not_checked.empty() && flow.kind != "leads-to") {
      findings.unknown(format("--forbid {} cannot be checked from {} to {}: {}", ban.text(),
                              flow.from, flow.to, flow.not_checked));
    }
    for (const auto& cause : flow.causes) {
      if (bans_cause(ban, flow, cause) && reported.insert(&cause).second)
        findings.violation("", "forbidden by this scenario: " + sentence_of_cause(flow, cause),
                           cause.facts);
      const bool may_be_lost = ban.harm != Harm::duplicates && ban.harm != Harm::reordering;
      if (must_arrive && may_be_lost && cause.harm == Harm::outage &&
          reported.insert(&cause).second)
        findings.unknown(format("--forbid {} cannot be checked: {}", ban.text(),
                                sentence_of_cause(flow, cause)));
    }
  }
  if (has_data || (ban.scope.empty() && !is_counted_in_flows(ban.harm))) return;
  findings.unknown(
      ban.scope.empty() || scopes.empty()
          ? format(
                "--forbid {} had nothing to check: no record was acknowledged and no row committed",
                ban.text())
          : format("--forbid {} had nothing to check: the run has data in {}", ban.text(),
                   joined({scopes.begin(), scopes.end()})));
}

}  // namespace

bool add_gaps(const report::RunReport& report, std::vector<std::string>& doubts) {
  const auto before = doubts.size();
  const auto add = [&doubts](std::string_view label, const std::vector<std::string>& gaps) {
    for (const auto& gap : gaps) doubts.push_back(format("--forbid gaps: {}: {}", label, gap));
  };
  add("guessed", report.covers.guessed);
  add("left out", report.covers.left_out);
  add("not checked", report::not_checked_of(report));
  return doubts.size() > before;
}

void judge_outages(std::vector<Outage> outages, bool has_liveness_outage, Findings& findings) {
  for (auto& outage : outages) {
    // Liveness has reported the stall that kept the run from converging.
    if (outage.what.unit == "stall" && has_liveness_outage) continue;
    if (outage.is_unexplained)
      findings.unknown(outage.what.message + ", and no setting or fault explains it");
    findings.breach(std::move(outage.what), outage.cause);
  }
}

void judge_flows(const std::vector<report::Flow>& flows, const Bans& bans, Findings& findings) {
  std::set<const report::FlowCause*> reported;
  for (const auto& ban : bans.harms) {
    // The ledger leaves internal topics to the checkers.
    const auto is_named = [&ban](const std::string& scope) { return ban.matches({scope}); };
    if (ban.scope.empty() || std::ranges::none_of(bans.internal, is_named))
      judge_ban(ban, flows, findings, reported);
  }
  for (const auto& flow : flows) {
    if (!flow.adds_up()) {
      findings.unknown(format("the columns from {} to {} do not add up to its {}", flow.from,
                              flow.to, report::counted(flow.total, flow.unit)));
    }
    for (const auto& cause : flow.causes) {
      if (cause.allowed_by.empty() && !cause.is_upstream && !reported.contains(&cause))
        findings.unknown("no setting or fault explains it: " + sentence_of_cause(flow, cause));
    }
  }
}

}  // namespace logquake::scenario
