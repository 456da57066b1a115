// Kafka Streams as a system of the platform.
#pragma once

#include "scenarios/common/system.h"
#include "scenarios/streams/plan/streams_plan.h"

namespace logquake::scenario {

System streams_system(const NamedTopologies& topologies);

}  // namespace logquake::scenario
