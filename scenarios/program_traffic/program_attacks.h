// Aimed faults against users' programs: each strikes between two steps that belong together.
#pragma once

#include <vector>

#include "harness/scenario/kit.h"
#include "models/cluster.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario::traffic {

void add_program_attacks(const std::vector<ProgramPlan>& programs, const KafkaPlan& plan,
                         FaultTargets& targets);

/// Sends, commits, SQL statements and calls to other programs that fail.
void add_program_errors(const std::vector<ProgramPlan>& programs, const ClusterSettings& cluster,
                        FaultTargets& targets);

/// Kills a program between a call to a stub and the step that belongs to it, such as a commit.
void add_call_attack(const std::vector<ProgramPlan>& programs, FaultTargets& targets);

/// Faults spare a server such as Redis, but not the calls to it.
void add_store_errors(const std::vector<ProgramPlan>& programs, FaultTargets& targets);

}  // namespace logquake::scenario::traffic
