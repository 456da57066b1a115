#include "harness/run/explanations.h"

#include <algorithm>
#include <utility>

#include "harness/run/injected_outages.h"
#include "harness/run/patience.h"
#include "harness/scenario/grants.h"
#include "harness/scenario/hazard_watch.h"
#include "reports/judge/findings.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

report::Harm harm_of(const report::Violation& violation, const Excuse& excuse) {
  using enum report::Harm;
  if (violation.checker == "liveness" && excuse.harms.contains(outage)) return outage;
  return excuse.harms.contains(divergence) ? divergence
         : excuse.harms.contains(loss)     ? loss
                                           : outage;
}

Grant hazard_behind(const report::Violation& violation, const CheckerDispatch& checkers) {
  // What the scenario forbids has a cause already.
  if (violation.is_forbidden) return {};
  for (const auto& watcher : checkers.watchers) {
    if (auto grant = watcher.checker->explain(violation)) return grant;
  }
  return {};
}

}  // namespace

Phrase pending_line(const Pending& pending) {
  return pending.why.empty() ? pending.line : Phrase("{}: {}", pending.line, pending.why);
}

std::vector<Phrase> pending_lines(const std::vector<Pending>& pending) {
  std::vector<Phrase> lines;
  lines.reserve(pending.size());
  for (const auto& each : pending) lines.push_back(pending_line(each));
  return lines;
}

void report_not_converged(const Pending& missing, Duration bound,
                          const std::vector<report::Flow>& flows, Findings& findings) {
  findings.violation_about(
      {missing.subject, missing.partition}, missing.clause,
      Phrase("not converged after healing within {}: {}", bound, pending_line(missing)), {},
      lag_lines(flows));
}

std::vector<Pending> explain_dead_ends(std::vector<Pending> pending,
                                       const std::vector<DeadEnd>& dead_ends, Findings& findings) {
  for (const auto& each : dead_ends) {
    const auto explains = [&each](const Pending& one) { return each.explains(one); };
    const auto found = std::ranges::find_if(pending, explains);
    if (found == pending.end()) continue;
    const Pending waiting = *found;
    std::erase_if(pending, explains);
    if (each.is_only_late) {
      findings.doubt(report::DoubtKind::not_checked, Phrase("{}: {}", each.pending, each.why));
    } else if (each.excuse != nullptr) {
      Breach breach{waiting.clause, harm_of_waiting(waiting, *each.excuse), waiting.line,
                    each.scopes};
      breach.is_indirect = breach.harm == report::Harm::divergence;  // a replica that stays behind
      findings.breach(std::move(breach), {each.excuse, each.why});
    } else {
      findings.anomaly(each.clause, Phrase("{}: {}", each.pending, each.why));
    }
  }
  return pending;
}

std::vector<Outage> without_waiting(std::vector<Outage> outages,
                                    const std::vector<report::StallPeriod>& injected,
                                    const Bans& bans, Findings& findings) {
  std::vector<Outage> rest;
  for (auto& each : outages) {
    if (each.is_latency && !injected.empty()) continue;
    const bool only_waits = each.wait && only_waits_for(*each.wait, injected);
    if (only_waits && !bans.forbid(report::Harm::outage, each.what.scopes)) {
      findings.anomaly("", Phrase("while injected faults lasted, {}", each.what.message));
      continue;
    }
    if (only_waits && each.cause.why.empty())
      each.cause.why = Phrase("it waited for the injected faults to end");
    rest.push_back(std::move(each));
  }
  return rest;
}

void report_outages(std::vector<Outage> outages, const std::vector<report::Anomaly>& dead_ends,
                    Findings& findings) {
  for (auto& outage : outages) {
    const auto& scopes = outage.what.scopes;
    const auto is_same_stall = [&scopes](const report::Anomaly& end) {
      return scopes.empty() || end.scopes.empty() || report::share_data(scopes, end.scopes);
    };
    if (outage.what.unit == "stall" && std::ranges::any_of(dead_ends, is_same_stall)) continue;
    if (outage.is_unexplained)
      findings.doubt(report::DoubtKind::unexplained,
                     Phrase("{}, and no setting or fault explains it", outage.what.message));
    findings.breach(std::move(outage.what), outage.cause);
  }
}

bool explain_by_hazards(const std::vector<const Findings*>& all, const CheckerDispatch& checkers,
                        Findings& findings) {
  std::vector<std::pair<Breach, Grant>> explained;
  for (const auto* found : all) {
    for (const auto& violation : found->violations()) {
      auto grant = hazard_behind(violation, checkers);
      if (!grant) return false;
      explained.emplace_back(Breach{violation.clause,
                                    harm_of(violation, *grant.excuse),
                                    violation.message,
                                    {},
                                    1,
                                    violation.facts},
                             std::move(grant));
    }
  }
  for (auto& [breach, grant] : explained) findings.breach(std::move(breach), grant);
  return !explained.empty();
}

}  // namespace logquake::scenario
