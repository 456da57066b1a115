// What the report of a long run needs of the facts that only its trace.jsonl has.
#pragma once

#include <set>
#include <string>

#include "reports/run_report.h"
#include "sim/base/result.h"

namespace logquake::scenario {

/// Adds to `report.facts` those that violations and anomalies cite, and what led to them as far as
/// any report tells it, and all of the kinds in `needed`: the page folds its tables from them.
/// Counts how many facts each machine stated when. `trace` is the file with all facts; of those only
/// what is of level `least` and above was kept. Does nothing for a report that has them all.
/// Errors: corrupt.
Status read_missing_facts(const std::string& trace, sim::Level least, report::RunReport& report,
                          const std::set<std::string>& needed = {});

}  // namespace logquake::scenario
