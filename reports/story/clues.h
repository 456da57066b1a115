// Likely causes of a violation that no single event shows.
#pragma once

#include <string>
#include <vector>

#include "reports/run_report.h"

namespace logquake::report {

/// A few lines each on what happened up to `until`: what power losses took from which files, what failed
/// again and again, which tasks and partitions have no owner, and what is still pending.
std::vector<std::string> clues_of(const RunReport& report, Instant until);

}  // namespace logquake::report
