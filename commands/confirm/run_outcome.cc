// What is compared of two runs whose traces have nothing in common.
#include <algorithm>

#include "commands/confirm/confirmation.h"
#include "harness/scenario/workload_topics.h"
#include "reports/judge/findings.h"
#include "reports/judge/judge.h"
#include "reports/outcome.h"
#include "reports/stored_names.h"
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

RunOutcome outcome_of(const RunResult& result, const Value& document) {
  const auto& report = result.report;
  RunOutcome outcome{report.seed, std::string(name_of(report.verdict)), "",
                     report::hex(report.fingerprint)};
  if (report.verdict != report::Verdict::passed && report.verdict != report::Verdict::violated)
    outcome.doubt = report.stop;
  for (const auto& flow : report.flows) {
    if (flow.not_checked.empty())
      outcome.flows.push_back({flow.kind, flow.from + " -> " + flow.to, flow.total, flow.duplicated,
                               flow.lost, flow.stale, flow.pending});
  }
  for (const auto& finding : report::findings_of(report)) {
    if (finding.unit == report::failed_statement ||
        (finding.unit == report::failed_send && has_topic_of_workload(document, finding.scopes())))
      outcome.failed_writes += finding.count;
    if (finding.is_pending()) continue;  // compared as a column of its flow
    const auto stage = finding.flow != nullptr ? finding.flow->kind
                       : finding.anomaly->checker == "availability"
                           ? report::PipelineStage::availability
                           : report::PipelineStage::checkers;
    add_harm(outcome.harms,
             {kind_of(finding.harm, finding.is_internal()), stage, finding.allowed_by,
              finding.where().empty() ? finding.anomaly->unit : finding.where(), finding.why,
              finding.scopes(), finding.count, finding.entry});
  }
  for (const auto& violation : report.violations) {
    // These repeat what the flows have.
    if (violation.is_forbidden || violation.checker == report::ledger_checker ||
        violation.checker == "leads-to" || violation.checker == "read-back")
      continue;
    const auto link = std::ranges::find(report.links, violation.message, report::dead_link_text);
    add_harm(outcome.harms, {report::HarmKind::violation,
                             report::PipelineStage::checkers,
                             violation.checker,
                             link == report.links.end() ? "" : link->link,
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
