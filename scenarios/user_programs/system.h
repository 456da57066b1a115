// Users' own programs as nodes of a Kafka platform.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "scenarios/common/system.h"
#include "scenarios/kafka/world/platform.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario {

System programs_system();

/// The [[program]] tables that this system has read.
const std::vector<ProgramPlan>& programs_in(const SharedSetup& setup);

Choice program_keys();
Choice http_workload_keys();
std::vector<Choice> program_checkers();

}  // namespace logquake::scenario
