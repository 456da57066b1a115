// The types of load that a Kafka scenario may have: how it asks for them, and who does them.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "harness/scenario/choice.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/common/workload_spec.h"
#include "scenarios/connect/workloads/command_workload.h"
#include "scenarios/database/workloads/sql_workload.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "scenarios/kafka/workloads/produce_workload.h"

namespace logquake::scenario {

/// All types. Their machines begin in this order.
std::vector<WorkloadType> workload_types();

}  // namespace logquake::scenario
