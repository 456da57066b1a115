// Where real clients come into a Kafka platform.
#pragma once

#include <vector>

#include "harness/endpoint/door.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

/// One for each server.
std::vector<Door> doors_of(const KafkaPlan& plan);

}  // namespace logquake::scenario
