// Brokers, their quorum, producers and consumers as a system of the platform.
#pragma once

#include "scenarios/common/system.h"

namespace logquake::scenario {

System kafka_system();

}  // namespace logquake::scenario
