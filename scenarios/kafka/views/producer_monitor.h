// What the simulated producers of each node experience.
#pragma once

#include <memory>

#include "harness/scenario/monitor.h"

namespace logquake::scenario {

std::unique_ptr<Monitor> producer_monitor();

}  // namespace logquake::scenario
