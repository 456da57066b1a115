// Keeps a run going until users' programs have caught up.
#pragma once

#include <memory>
#include <vector>

#include "scenarios/kafka/world/platform.h"
#include "scenarios/program_traffic/world/catch_up.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario::traffic {

std::unique_ptr<World> traffic_world(Platform& platform, std::vector<ProgramPlan> programs,
                                     CatchUp::Options options);

}  // namespace logquake::scenario::traffic
