// An application that produces: keyed records with unique values, one every so often.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "models/client/config.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/common/progress.h"
#include "scenarios/common/workload_spec.h"
#include "sim/node.h"

namespace logquake::scenario {

/// Sends, waits at the end until everything is acknowledged or given up.
sim::Program produce_client(ProduceWorkload workload, std::shared_ptr<Progress> progress);

WorkloadType produce_load();

}  // namespace logquake::scenario
