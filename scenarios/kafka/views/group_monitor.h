// The lag, rebalances and failed commits of consumer groups.
#pragma once

#include <memory>

#include "harness/scenario/monitor.h"

namespace logquake::scenario {

std::unique_ptr<Monitor> group_monitor(sim::Trace& trace);

}  // namespace logquake::scenario
