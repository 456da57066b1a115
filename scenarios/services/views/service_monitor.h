// The failures of services, their calls and their queues' channels.
#pragma once

#include <memory>

#include "harness/scenario/monitor.h"

namespace logquake::scenario {

std::unique_ptr<Monitor> service_monitor();

}  // namespace logquake::scenario
