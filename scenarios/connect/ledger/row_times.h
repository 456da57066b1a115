// How long a committed row change takes to reach its topic, and the tables that sinks write.
#pragma once

#include <vector>

#include "reports/timing.h"
#include "scenarios/connect/ledger/connectors.h"

namespace logquake::scenario::ledger {

/// Of the changes committed since `load_began`: earlier rows would measure the platform's start.
std::vector<report::Timing> row_timings(Connectors& connectors,
                                        const std::vector<report::Flow>& flows, Instant load_began,
                                        Instant now);

}  // namespace logquake::scenario::ledger
