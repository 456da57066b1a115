// Kafka Connect as a system of the platform.
#pragma once

#include "scenarios/common/system.h"

namespace logquake::scenario {

System connect_system();

}  // namespace logquake::scenario
