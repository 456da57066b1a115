// Databases and their clients in the pipeline.
#pragma once

#include "scenarios/common/pipeline.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

/// Adds the SQL workloads, and gives every table its server's settings. Call it after the last
/// link was added.
void describe_databases(const KafkaPlan& plan, Pipeline& pipeline);

}  // namespace logquake::scenario
