// The attacks of the fault family `aimed` on brokers, consumers, Connect and databases.
#pragma once

#include "harness/scenario/kit.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

/// `targets` must have its nodes and offices.
void add_attacks(const KafkaPlan& plan, bool is_cluster_assumed, FaultTargets& targets);

}  // namespace logquake::scenario
