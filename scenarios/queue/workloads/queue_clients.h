// The clients of the workloads "publish" and "receive".
#pragma once

#include "scenarios/queue/plan/queue_plan.h"

namespace logquake::scenario {

void publish(sim::Node& node, const PublishWorkload& load, Progress& progress);
void receive(sim::Node& node, const ReceiveWorkload& load, Progress& progress);

}  // namespace logquake::scenario
