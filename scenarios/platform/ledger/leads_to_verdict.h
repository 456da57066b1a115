// Turns the result of a `leads-to` into violations, doubts, or an invariant that held.
#pragma once

#include "harness/scenario/checker.h"
#include "scenarios/platform/ledger/leads_to_flow.h"

namespace logquake::scenario::ledger {

void report_result(const LeadsToResult& result, const Ending& ending, Findings& findings);

}  // namespace logquake::scenario::ledger
