// The metrics of a run in the OpenMetrics text format.
#pragma once

#include <string>

#include "reports/run_report.h"

namespace logquake::report {

/// The timestamps are simulated seconds since the start of the run.
std::string open_metrics(const RunReport& report);

}  // namespace logquake::report
