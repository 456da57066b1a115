// The metrics and the failed acknowledgements of share groups.
#pragma once

#include <memory>

#include "harness/scenario/monitor.h"

namespace logquake::scenario {

std::unique_ptr<Monitor> share_monitor();

}  // namespace logquake::scenario
