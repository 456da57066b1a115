// The failures of Streams applications.
#pragma once

#include <memory>

#include "harness/scenario/monitor.h"

namespace logquake::scenario {

std::unique_ptr<Monitor> streams_monitor();

}  // namespace logquake::scenario
