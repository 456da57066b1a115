// The states, retries and lag of connectors.
#pragma once

#include <memory>

#include "harness/scenario/monitor.h"

namespace logquake::scenario {

std::unique_ptr<Monitor> connect_monitor();

}  // namespace logquake::scenario
