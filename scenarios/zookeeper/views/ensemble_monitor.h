// The health of a ZooKeeper ensemble and its sessions.
#pragma once

#include <memory>

#include "harness/scenario/monitor.h"

namespace logquake::scenario {

std::unique_ptr<Monitor> ensemble_monitor();

}  // namespace logquake::scenario
