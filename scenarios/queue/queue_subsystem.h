// RabbitMQ and its clients as a part of a kit.
#pragma once

#include <memory>

#include "scenarios/common/system.h"
#include "scenarios/kafka/world/platform.h"
#include "scenarios/queue/plan/queue_plan.h"

namespace logquake::scenario {

std::unique_ptr<Part> queue_family(TableReader& root);

}  // namespace logquake::scenario
