// RabbitMQ and its clients in one run.
#pragma once

#include <memory>

#include "scenarios/kafka/world/platform.h"
#include "scenarios/queue/plan/queue_plan.h"

namespace logquake::scenario {

std::unique_ptr<World> queue_world(const QueuePlan& plan, Platform& platform);

}  // namespace logquake::scenario
