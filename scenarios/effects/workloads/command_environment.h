// What a user's command finds around it. See docs/test-your-service.md.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "harness/endpoint/door.h"
#include "scenarios/effects/plan/effect.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario::effects {

/// The variables that lead to the brokers, the registry, and the first database of each engine.
Fields server_variables(const std::vector<Door>& doors);

/// A plan for `sh -c`, without its command. It knows all host names of the programs. Their `ports`,
/// by program, are on its localhost, and the first of each is in NAME_HOST, NAME_PORT and NAME_URL.
ProgramPlan command_plan(const std::vector<ProgramPlan>& programs,
                         const std::map<std::string, std::vector<std::uint16_t>>& ports);

}  // namespace logquake::scenario::effects
