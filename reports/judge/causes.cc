#include "reports/judge/causes.h"

#include <algorithm>
#include <array>

#include "reports/plain_text.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::report {

bool is_traced(const Finding& finding) {
  constexpr auto descriptions = std::to_array<std::string_view>(
      {"run.unknown", "run.application", "run.link-error", "run.slow-link", "run.ended-first",
       "kafka.client-error", "streams.failed-thread", "connect.failed-task", "kafka.long-timeout"});
  if (finding.is_pending() && finding.allowed_by == finding.why) return false;
  return !finding.allowed_by.empty() && !contains(descriptions, finding.entry);
}

bool is_mere_delay(std::string_view entry) {
  return entry.empty() || entry.starts_with("run.") || entry == "kafka.long-timeout";
}

std::vector<Diagnosis> diagnoses_of(const RunReport& report) {
  auto all = report.experiments;
  const auto add = [&](Harm harm, std::string where, bool traced, const Phrase& cause) {
    const auto kind = kind_of(harm == Harm::staleness ? Harm::divergence : harm);
    const auto has_tested_it = [&](const Diagnosis& each) {
      return each.harm == kind &&
             (!traced || (each.where == where && each.evidence == CauseEvidence::tested));
    };
    if (std::ranges::any_of(report.experiments, has_tested_it)) return;
    all.push_back({kind, std::move(where), traced ? CauseEvidence::traced : CauseEvidence::unknown,
                   traced ? cause : ""});
    all.back().seed = report.seed;
  };

  for (const auto& finding : findings_of(report)) {
    if (!finding.is_internal())
      add(finding.harm, finding.where(), is_traced(finding), finding.allowed_by);
  }
  // A forbidden anomaly is stored in its violation, where findings_of() does not look.
  for (const auto& violation : report.violations) {
    if (!violation.forbidden || violation.forbidden->count == 0) continue;
    const auto finding = finding_of(*violation.forbidden);
    if (!finding.is_internal() && !is_traced(finding))
      add(finding.harm, finding.where(), false, "");
  }
  for (const auto& link : report.links) {
    // With a cause it is among the findings.
    if (link.is_dead && link.allowed_by.empty()) add(Harm::outage, link.link, false, "");
  }
  return all;
}

std::vector<HarmKind> untraced_harms(const RunReport& report) {
  std::vector<HarmKind> harms;
  for (const auto& each : diagnoses_of(report)) {
    if (each.evidence == CauseEvidence::unknown && !contains(harms, each.harm))
      harms.push_back(each.harm);
  }
  return harms;
}

std::string diagnosis_text(const Diagnosis& diagnosis) {
  return format("Cause of the {}{}, {} {}: {}", name_of(diagnosis.harm),
                diagnosis.where.empty() ? "" : format(" ({})", diagnosis.where),
                diagnosis.evidence == CauseEvidence::tested ? "tested in" : "unknown after",
                counted(diagnosis.runs, "run"), diagnosis.cause);
}

}  // namespace logquake::report
