// What swarm faults should know of a Kafka platform: whose deaths in a row hurt, at which moments,
// and what its operator may do by the way.
#pragma once

#include "harness/scenario/kit.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/connect/plan/planned_connectors.h"

namespace logquake::scenario {

/// Fills in the offices, moments, deeds and clients of `targets`, and spares what has one copy.
void add_swarm_targets(const KafkaPlan& plan, const PlannedConnectors& connectors,
                       FaultTargets& targets);

}  // namespace logquake::scenario
