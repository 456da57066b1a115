// Kafka Streams applications in one run.
#pragma once

#include <memory>

#include "scenarios/kafka/world/platform.h"
#include "scenarios/streams/plan/streams_plan.h"

namespace logquake::scenario {

std::unique_ptr<World> streams_world(const StreamsPlan& plan, Platform& platform);

}  // namespace logquake::scenario
