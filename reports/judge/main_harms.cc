#include "reports/judge/main_harms.h"

#include <algorithm>
#include <tuple>

#include "reports/judge/judge.h"

namespace logquake::report {
namespace {

MainHarm& harm_of_kind(HarmKind kind, std::vector<MainHarm>& all) {
  const auto known = std::ranges::find(all, kind, &MainHarm::kind);
  return known != all.end() ? *known : all.emplace_back(MainHarm{kind});
}

/// The harm that the violation is about.
MainHarm& harm_behind(const Violation& violation, std::vector<MainHarm>& all) {
  // Rows that never arrive, for example, follow from the failed task whose error they quote.
  const auto is_its_cause = [&violation](const MainHarm& each) {
    if (each.dead_link == nullptr || violation.forbidden) return false;
    const auto& error = each.dead_link->error;
    return violation.checker == liveness_checker ||
           (!error.empty() && violation.message.text().find(error) != std::string::npos);
  };
  if (violation.checker == dead_link_checker || std::ranges::any_of(all, is_its_cause))
    return harm_of_kind(HarmKind::outage, all);
  if (violation.forbidden) {
    const auto own = finding_of(*violation.forbidden);
    auto& harm = harm_of_kind(kind_of(own), all);
    // The run has ended at that event, so no flow may have counted it.
    if (harm.findings.empty() && own.count > 0) harm.findings.push_back(own);
    return harm;
  }
  // A `leads-to` is a checker and a flow.
  const auto counted = std::ranges::find_if(all, [&violation](const MainHarm& each) {
    return std::ranges::any_of(each.findings, [&violation](const Finding& finding) {
      return finding.flow != nullptr && name_of(finding.flow->kind) == violation.checker;
    });
  });
  return counted != all.end() ? *counted : harm_of_kind(HarmKind::violation, all);
}

}  // namespace

HarmKind kind_of(const Finding& finding) {
  const auto harm = finding.harm == Harm::staleness ? Harm::divergence : finding.harm;
  return kind_of(harm, finding.is_internal());
}

std::vector<MainHarm> main_harms(const RunReport& report) {
  auto findings = findings_of(report);
  std::ranges::stable_sort(findings, {}, [](const Finding& each) {
    return std::tuple(each.is_internal(), each.harm == Harm::outage, each.harm,
                      each.flow == nullptr, -each.count);
  });
  std::vector<MainHarm> all;
  for (auto& each : findings) harm_of_kind(kind_of(each), all).findings.push_back(std::move(each));
  if (const auto dead = std::ranges::find(report.links, true, &LinkStatus::is_dead);
      dead != report.links.end()) {
    auto& outage = harm_of_kind(HarmKind::outage, all);
    outage.dead_link = &*dead;
    std::stable_partition(
        outage.findings.begin(), outage.findings.end(),
        [&dead](const Finding& each) { return each.allowed_by == dead->allowed_by; });
  }
  for (const auto& violation : report.violations) {
    auto& harm = harm_behind(violation, all);
    if (harm.violation == nullptr) harm.violation = &violation;
  }
  std::ranges::stable_sort(all, {}, [&report](const MainHarm& each) {
    return std::pair(each.violation == nullptr ? std::ssize(report.violations)
                                               : each.violation - report.violations.data(),
                     each.dead_link == nullptr);
  });
  return all;
}

}  // namespace logquake::report
