// Judges a run that still goes on.
#pragma once

#include <vector>

#include "harness/scenario/checker.h"
#include "harness/scenario/scenario.h"
#include "reports/account.h"
#include "reports/run_report.h"

namespace logquake::scenario {

/// Returns what the checkers and the ledger have found so far, with the scenario's secrets hidden.
report::RunReport provisional_report(const Scenario& scenario, std::vector<report::Flow> flows,
                                     report::Account account,
                                     const std::vector<const Findings*>& findings);

}  // namespace logquake::scenario
