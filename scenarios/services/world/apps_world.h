// Services, jobs and their clients in one run.
#pragma once

#include <memory>

#include "scenarios/kafka/world/platform.h"
#include "scenarios/services/plan/apps_plan.h"

namespace logquake::scenario {

std::unique_ptr<World> apps_world(const AppsPlan& plan, Platform& platform);

}  // namespace logquake::scenario
