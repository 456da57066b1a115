#pragma once

// The longest time for which a client or broker of the scenario may wait although all is healed.

#include <optional>

#include "harness/scenario/kit.h"
#include "scenarios/kafka/plan/cluster_plan.h"

namespace logquake::scenario {

/// Nothing for a scenario without a cluster.
std::optional<Timeout> longest_timeout_of(const ClusterPlan& plan);

}  // namespace logquake::scenario
