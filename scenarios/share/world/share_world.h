// The members of a run's share groups, and what the run waits for on their behalf.
#pragma once

#include <memory>
#include <vector>

#include "scenarios/kafka/world/platform.h"
#include "scenarios/share/plan/share_plan.h"

namespace logquake::scenario {

/// The workloads outlive the world.
std::unique_ptr<World> share_world(const std::vector<ShareWorkload>& workloads, Platform& platform);

}  // namespace logquake::scenario
