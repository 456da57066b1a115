// The health of partitions, controllers and the KRaft quorum.
#pragma once

#include <memory>

#include "harness/scenario/monitor.h"
#include "models/cluster.h"

namespace logquake::scenario {

std::unique_ptr<Monitor> broker_monitor(sim::Trace& trace, const ClusterSettings& cluster);

}  // namespace logquake::scenario
