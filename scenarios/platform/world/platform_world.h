// One run of a platform: its servers, and the world of each other part.
#pragma once

#include <memory>

#include "scenarios/common/system.h"

namespace logquake::scenario {

std::unique_ptr<World> platform_world(sim::Simulation& simulation, const SharedSetup& setup);

}  // namespace logquake::scenario
