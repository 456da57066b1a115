#pragma once

// The longest time for which a client or broker of the scenario may wait although all is healed.

#include <optional>

#include "harness/scenario/kit.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

/// Nothing for a scenario without a cluster.
std::optional<Timeout> longest_timeout_of(const KafkaPlan& plan);

}  // namespace logquake::scenario
