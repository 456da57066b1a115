#include "reports/judge/findings.h"

#include <algorithm>

#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::report {
namespace {

bool is_program_lag(const Anomaly& anomaly) { return anomaly.checker == "program-lag"; }

/// The default rules add their violations only after the run has had its time.
bool has_failed_check(const RunReport& report) {
  return report.verdict == Verdict::violated &&
         (report.violations.empty() || !report.violations.front().allow);
}

bool is_from_program(const RunReport& report, const Flow& flow, const FlowCause& cause) {
  // A `leads-to` with at-most-once passes with a loss, which is then by design.
  const bool breaks_leads_to =
      flow.kind == PipelineStage::leads_to && cause.harm == Harm::loss && has_failed_check(report);
  return cause.is_program_bug() || (cause.allowed_by == by_application &&
                                    (flow.kind == PipelineStage::outside || breaks_leads_to));
}

/// Whether the flow's count stands for the anomaly, because both are about the same items.
bool counts_anomaly(const Flow& flow, const FlowCause& cause, const Anomaly& anomaly) {
  const auto harm = anomaly.harm == Harm::staleness ? Harm::divergence : anomaly.harm;
  // Failed sends and stalls have units of their own, which no flow counts.
  if (cause.harm != harm || !anomaly.unit.empty() || anomaly.is_internal) return false;
  // A program can lose records of a topic that has lost others.
  if (anomaly.is_program_bug())
    return flow.kind == PipelineStage::leads_to && !cause.is_upstream &&
           share_data(flow.scopes, anomaly.scopes);
  // One without scopes is about the same items if the same event took them.
  const bool has_same_event =
      std::ranges::find_first_of(anomaly.facts, cause.facts) != anomaly.facts.end();
  return (anomaly.scopes.empty() ? has_same_event : share_data(flow.scopes, anomaly.scopes)) ||
         (anomaly.item.empty() && cause.allowed_by == anomaly.allowed_by);
}

std::string unit_of(const Anomaly& anomaly) {
  if (!anomaly.unit.empty()) return anomaly.unit;
  if (!anomaly.item.empty()) return anomaly.item;
  if (anomaly.harm == Harm::double_runs) return "double run";
  return anomaly.checker == "liveness" ? "stall" : uncounted_unit;
}

}  // namespace

std::string Finding::where() const {
  return flow != nullptr ? format("{} -> {}", flow->from, flow->to) : joined(anomaly->scopes);
}

bool share_data(const std::vector<std::string>& one, const std::vector<std::string>& other) {
  const auto is_group = [](const std::string& scope) { return scope.starts_with("group="); };
  const bool name_groups =
      std::ranges::any_of(one, is_group) && std::ranges::any_of(other, is_group);
  return std::ranges::any_of(one, [&](const std::string& scope) {
    return (!name_groups || is_group(scope)) && std::ranges::count(other, scope) > 0;
  });
}

const Anomaly* dead_end_of(const Flow& flow, const std::vector<Anomaly>& anomalies) {
  const auto found = std::ranges::find_if(anomalies, [&flow](const Anomaly& each) {
    // A real client may stop when its test does, but a program must catch up.
    if (flow.kind == PipelineStage::outside)
      return is_program_lag(each) && std::ranges::is_permutation(each.scopes, flow.scopes);
    return (each.checker == "liveness" || each.checker == "known-hazards") &&
           !each.allowed_by.empty() &&
           (each.scopes.empty() || share_data(each.scopes, flow.scopes));
  });
  return found == anomalies.end() ? nullptr : &*found;
}

Finding finding_of(const Anomaly& anomaly) {
  return {anomaly.harm.value_or(Harm::outage),
          anomaly.count,
          unit_of(anomaly),
          anomaly.allowed_by,
          anomaly.entry,
          anomaly.message,
          anomaly.is_program_bug(),
          nullptr,
          &anomaly};
}

std::vector<Finding> findings_of(const RunReport& report) {
  // Another violation ends a run before its data has had time to arrive.
  const bool is_complete = report.verdict == Verdict::passed ||
                           (report.verdict == Verdict::violated && !has_failed_check(report)) ||
                           std::ranges::any_of(report.links, &LinkStatus::is_dead) ||
                           (report.verdict == Verdict::unknown && !report.links.empty());
  std::vector<Finding> all;
  std::vector<const Anomaly*> counted;
  for (const auto& flow : report.flows) {
    for (const auto& cause : flow.causes) {
      Finding finding{cause.harm,
                      cause.count,
                      flow.unit,
                      cause.allowed_by,
                      cause.entry,
                      cause.why,
                      is_from_program(report, flow, cause),
                      &flow,
                      nullptr,
                      &cause};
      if (finding.is_pending()) {
        const auto* end = dead_end_of(flow, report.anomalies);
        if (cause.is_upstream || !is_complete ||
            (flow.kind == PipelineStage::outside && end == nullptr))
          continue;
        finding.unit = "undelivered " + flow.unit;
        finding.allowed_by = end != nullptr ? end->allowed_by : cause.why;
        finding.is_program_bug = end != nullptr && end->is_program_bug();
        if (end != nullptr && !end->entry.empty()) finding.entry = end->entry;
      }
      for (const auto& anomaly : report.anomalies) {
        // Pending items stand only for their own dead end, not for each outage of their topic.
        if (finding.is_pending() ? anomaly.harm == Harm::outage && anomaly.unit.empty() &&
                                       anomaly.allowed_by == finding.allowed_by
                                 : counts_anomaly(flow, cause, anomaly))
          counted.push_back(&anomaly);
      }
      if (!cause.is_upstream && cause.harm != Harm::filtering) all.push_back(std::move(finding));
    }
  }
  for (const auto& anomaly : report.anomalies) {
    if (!anomaly.harm || anomaly.harm == Harm::filtering ||
        std::ranges::count(counted, &anomaly) > 0)
      continue;
    all.push_back(finding_of(anomaly));
  }
  return all;
}

}  // namespace logquake::report
