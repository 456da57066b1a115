// Aimed faults against users' programs: each strikes between two steps that belong together.
#pragma once

#include <vector>

#include "harness/scenario/kit.h"
#include "models/cluster.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario::traffic {

void add_program_attacks(const std::vector<ProgramPlan>& programs, const ClusterSettings& cluster,
                         FaultTargets& targets);

}  // namespace logquake::scenario::traffic
