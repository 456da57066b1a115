#include "commands/advise/symptoms.h"

#include <algorithm>

#include "harness/run/failure.h"
#include "reports/judge/causes.h"
#include "reports/judge/judge.h"
#include "reports/judge/main_harms.h"
#include "reports/outcome.h"
#include "reports/stored_names.h"
#include "sim/base/contains.h"
#include "sim/base/text.h"

namespace logquake::scenario::advice {

Symptom symptom_of(const report::Finding& finding) {
  Symptom symptom{report::kind_of(finding),
                  finding.flow != nullptr ? finding.flow->kind : report::PipelineStage::checkers,
                  finding.allowed_by,
                  finding.where(),
                  finding.why,
                  finding.scopes(),
                  finding.count,
                  finding.entry};
  if (finding.is_pending()) {
    // Its last error differs from run to run, so without a cause all pending data is one symptom.
    const bool has_cause = finding.allowed_by != finding.why;
    symptom.stage = has_cause ? report::PipelineStage::checkers : report::PipelineStage::ledger;
    if (!has_cause) symptom.cause = "undelivered data";
  }
  return symptom;
}

Symptom symptom_of(const report::Violation& violation) {
  return {report::HarmKind::violation, report::PipelineStage::checkers, violation.checker, "",
          violation.message};
}

std::vector<Symptom> symptoms_of(const report::RunReport& report, bool only_waits) {
  std::vector<Symptom> all;
  for (const auto& finding : report::findings_of(report)) {
    auto symptom = symptom_of(finding);
    if (only_waits && finding.anomaly != nullptr && finding.anomaly->checker == "availability" &&
        (finding.unit == "stall" || finding.unit == report::failed_statement))
      symptom.stage = report::PipelineStage::waiting;
    add_symptom(all, symptom);
  }
  // The findings have the cause of a dead link, if it is known.
  const bool are_links_explained = std::ranges::none_of(
      report.links, [](const auto& link) { return link.is_dead && link.allowed_by.empty(); });
  for (const auto& violation : report.violations) {
    if (violation.checker != report::dead_link_checker ||
        (!are_links_explained && &violation == report.violations.data()))
      add_symptom(all, symptom_of(violation));
  }
  if (report.verdict != report::Verdict::passed && report.violations.empty())
    add_symptom(all, {report::HarmKind::unjudged, report::PipelineStage::none,
                      std::string(report::name_of(report.verdict)), "", report.stop});
  std::erase_if(all, [](const Symptom& each) { return each.kind > report::HarmKind::unjudged; });
  return all;
}

bool is_waiting(const Symptom& symptom) { return symptom.stage == report::PipelineStage::waiting; }

bool is_traced(const Symptom& symptom) {
  return symptom.kind != report::HarmKind::violation &&
         symptom.kind != report::HarmKind::unjudged &&
         symptom.stage != report::PipelineStage::ledger &&
         report::is_traced({.allowed_by = symptom.cause, .entry = symptom.entry});
}

bool is_same(const Symptom& one, const Symptom& other) {
  return one.is_like(other) ||
         (one.kind == other.kind && one.stage == other.stage && !is_traced(one) &&
          signature_of(one.cause) == signature_of(other.cause));
}

void add_symptom(std::vector<Symptom>& all, const Symptom& symptom) {
  for (auto& known : all) {
    if (!is_same(known, symptom)) continue;
    known.count += symptom.count;
    for (const auto& scope : symptom.scopes) {
      if (!contains(known.scopes, scope)) known.scopes.push_back(scope);
    }
    return;
  }
  all.push_back(symptom);
}

std::string title_of(report::HarmKind kind) {
  if (kind == report::HarmKind::outage) return "outages";
  if (const auto harm = report::harm_of(kind)) return std::string(report::title_of(*harm));
  if (kind == report::HarmKind::internal_loss) return "loss of internal state";
  return kind == report::HarmKind::violation ? "violated invariants" : "runs without a verdict";
}

}  // namespace logquake::scenario::advice
