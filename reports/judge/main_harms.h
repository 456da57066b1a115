// The harms of a run that its result explains, each by one finding.
#pragma once

#include <string>
#include <vector>

#include "reports/judge/findings.h"

namespace logquake::report {

/// All harm of one kind. It points into its report.
struct MainHarm {
  HarmKind kind;
  /// The largest first. Empty only for a violation, and for a dead link that nothing waits for.
  std::vector<Finding> findings{};
  const LinkStatus* dead_link = nullptr;
  const Violation* violation = nullptr;  // by which it fails the run
};

/// Staleness counts as divergence here.
HarmKind kind_of(const Finding& finding);

/// Invariants: each finding is in exactly one; what fails the run comes first, then the worst harm.
std::vector<MainHarm> main_harms(const RunReport& report);

}  // namespace logquake::report
