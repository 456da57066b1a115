// The types of load that a Kafka scenario may have: how it asks for them, and who does them.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "harness/scenario/choice.h"
#include "scenarios/common/workload_spec.h"
#include "scenarios/platform/plan/kafka_plan.h"

namespace logquake::scenario {

using WorkloadType = WorkloadSpec<KafkaPlan, KafkaPlan>;

/// All types. Their machines begin in this order.
std::vector<WorkloadType> workload_types();

/// The same for lists and suggestions.
std::vector<Choice> kafka_workloads();

// Each is defined in the workloads/ folder of its system.
WorkloadType sql_load();
WorkloadType produce_load();
WorkloadType consume_load();
WorkloadType command_load();

}  // namespace logquake::scenario
