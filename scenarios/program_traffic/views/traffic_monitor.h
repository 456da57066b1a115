// The errors that the Kafka clients of users' programs get.
#pragma once

#include <memory>

#include "harness/scenario/monitor.h"

namespace logquake::scenario {

std::unique_ptr<Monitor> traffic_monitor();

}  // namespace logquake::scenario
