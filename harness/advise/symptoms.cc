#include "harness/advise/symptoms.h"

#include <algorithm>

#include "reports/outcome.h"
#include "sim/base/contains.h"
#include "sim/base/text.h"

namespace logquake::scenario::advice {
namespace {

using report::Harm;

std::string kind_of(Harm harm) {
  return std::string(report::name_of(harm == Harm::staleness ? Harm::divergence : harm));
}

}  // namespace

// Selects what report::outcome_of() does, and adds internal state and the verdict.
std::vector<Symptom> symptoms_of(const report::RunReport& report) {
  std::vector<Symptom> all;
  std::vector<std::string> in_ledger;
  for (const auto& flow : report.flows) {
    for (const auto& cause : flow.causes) {
      const bool is_pending = cause.harm == Harm::outage;
      if (!is_pending) in_ledger.push_back(kind_of(cause.harm));
      if (cause.is_upstream || (is_pending && report.verdict != report::Verdict::passed)) continue;
      add_symptom(all,
                  {kind_of(cause.harm), is_pending ? "ledger" : flow.kind,
                   is_pending ? "undelivered data" : cause.allowed_by, flow.from + " -> " + flow.to,
                   cause.why, flow.scopes, cause.count, cause.entry});
    }
  }
  for (const auto& anomaly : report.anomalies) {
    if (!anomaly.harm) continue;
    Symptom symptom{kind_of(*anomaly.harm), "checkers",      anomaly.allowed_by,
                    joined(anomaly.scopes), anomaly.message, anomaly.scopes,
                    anomaly.count,          anomaly.entry};
    if (anomaly.is_internal) symptom.kind = "internal-" + symptom.kind;
    if (!anomaly.unit.empty() || !contains(in_ledger, symptom.kind)) add_symptom(all, symptom);
  }
  for (const auto& violation : report.violations)
    add_symptom(all, {"violation", "checkers", violation.checker, "", violation.message});
  if (report.verdict != report::Verdict::passed && report.violations.empty())
    add_symptom(all,
                {"unjudged", "", std::string(report::name_of(report.verdict)), "", report.stop});
  std::erase_if(all, [](const Symptom& each) { return !contains(kinds(), each.kind); });
  return all;
}

void add_symptom(std::vector<Symptom>& all, const Symptom& symptom) {
  for (auto& known : all) {
    if (!known.is_like(symptom)) continue;
    known.count += symptom.count;
    for (const auto& scope : symptom.scopes) {
      if (!contains(known.scopes, scope)) known.scopes.push_back(scope);
    }
    return;
  }
  all.push_back(symptom);
}

const std::vector<std::string>& kinds() {
  static const std::vector<std::string> all{
      "loss",        "divergence",  "internal-loss", "duplicates", "reordering",
      "double-runs", "imprecision", "violation",     "outage",     "unjudged"};
  return all;
}

bool is_worse(std::string_view kind, std::string_view other) {
  return std::ranges::find(kinds(), kind) < std::ranges::find(kinds(), other);
}

std::string title_of(std::string_view kind) {
  if (kind == "outage") return "outages";
  if (const auto harm = report::harm_named(kind)) return std::string(report::title_of(*harm));
  if (kind == "internal-loss") return "loss of internal state";
  return kind == "violation" ? "violated invariants" : "runs without a verdict";
}

}  // namespace logquake::scenario::advice
