// The attacks of `aimed` on an administered cluster: an operation, often with a crash during it.
#pragma once

#include <vector>

#include "harness/scenario/fault_targets.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

void add_operation_attacks(const KafkaPlan& plan, std::vector<Attack>& attacks);

}  // namespace logquake::scenario
