// What a scenario says about the replicas of its database servers.
#pragma once

#include <string>

#include "harness/scenario/kit.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

/// [[replica]], once the databases are read.
void read_replicas(TableReader& root, KafkaPlan& plan);

}  // namespace logquake::scenario
