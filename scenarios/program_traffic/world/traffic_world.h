// Keeps a run going until users' programs have caught up.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "scenarios/kafka/world/platform.h"
#include "scenarios/program_traffic/world/catch_up.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario::traffic {

/// `has_servers`: the scenario has brokers or databases, which programs are then expected to use.
std::unique_ptr<World> traffic_world(Platform& platform, std::vector<ProgramPlan> programs,
                                     bool has_servers, std::set<std::string> checked_by_output,
                                     CatchUp::Options options);

}  // namespace logquake::scenario::traffic
