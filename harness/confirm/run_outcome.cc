// What is compared of two runs whose traces have nothing in common.
#include <algorithm>

#include "harness/confirm/confirmation.h"
#include "sim/base/contains.h"
#include "sim/base/text.h"

namespace logquake::scenario::confirm {
namespace {

void add_harm(std::vector<Symptom>& harms, Symptom harm) {
  const auto same = std::ranges::find_if(harms, [&harm](const Symptom& known) {
    return known.is_like(harm) && known.where == harm.where;
  });
  if (same == harms.end()) return harms.push_back(std::move(harm));
  same->count += harm.count;
}

}  // namespace

RunOutcome outcome_of(const RunResult& result) {
  using report::Harm;
  const auto& report = result.report;
  RunOutcome outcome{report.seed, std::string(name_of(report.verdict)), "",
                     report::hex(report.fingerprint)};
  if (report.verdict != report::Verdict::passed && report.verdict != report::Verdict::violated)
    outcome.doubt = report.stop;
  std::vector<Harm> in_ledger;
  for (const auto& flow : report.flows) {
    if (!flow.not_checked.empty()) continue;
    const auto where = flow.from + " -> " + flow.to;
    outcome.flows.push_back(
        {flow.kind, where, flow.total, flow.duplicated, flow.lost, flow.stale, flow.pending});
    for (const auto& cause : flow.causes) {
      in_ledger.push_back(cause.harm);
      if (cause.is_upstream || cause.harm == Harm::outage || cause.harm == Harm::filtering)
        continue;
      add_harm(outcome.harms, {std::string(name_of(cause.harm)), flow.kind, cause.allowed_by, where,
                               cause.why, flow.scopes, cause.count, cause.entry});
    }
  }
  for (const auto& anomaly : report.anomalies) {
    const bool is_outage = anomaly.checker == "availability";
    if (anomaly.unit.starts_with("failed ")) outcome.failed_writes += anomaly.count;
    if (!anomaly.harm || *anomaly.harm == Harm::filtering ||
        (!is_outage && !anomaly.is_internal && contains(in_ledger, *anomaly.harm)))
      continue;
    add_harm(outcome.harms,
             {(anomaly.is_internal ? "internal-" : "") + std::string(name_of(*anomaly.harm)),
              is_outage ? anomaly.checker : "checkers", anomaly.allowed_by,
              anomaly.scopes.empty() ? anomaly.unit : joined(anomaly.scopes), anomaly.message,
              anomaly.scopes, anomaly.count, anomaly.entry});
  }
  for (const auto& violation : report.violations) {
    // These repeat what the flows have.
    if (violation.is_forbidden || violation.checker == "ledger" ||
        violation.checker == "leads-to" || violation.checker == "read-back")
      continue;
    add_harm(outcome.harms, {"violation",
                             "checkers",
                             violation.checker,
                             "",
                             violation.message,
                             {},
                             1,
                             violation.checker});
  }
  for (const auto& timing : result.timings) {
    if (timing.is_write)
      outcome.unavailable.push_back(
          {timing.from + " -> " + timing.to, report::unavailable_time(timing.stalls) / 1ms});
  }
  return outcome;
}

}  // namespace logquake::scenario::confirm
