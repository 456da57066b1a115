// Users' own programs as nodes of a Kafka platform.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "scenarios/kafka/world/family.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario {

/// `doors` is called for each run, because doors hold state such as ACLs.
std::unique_ptr<Family> programs_family(std::vector<ProgramPlan> programs,
                                        std::function<std::vector<Door>()> doors);

Choice program_keys();
Choice http_workload_keys();
std::vector<Choice> program_checkers();

}  // namespace logquake::scenario
