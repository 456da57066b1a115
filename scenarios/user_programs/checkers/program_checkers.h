// Invariants of a program's output and exit codes.
#pragma once

#include <vector>

#include "harness/document/table_reader.h"
#include "harness/scenario/checker.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario {

CheckerFactory read_output_checker(TableReader& table, const std::vector<ProgramPlan>& programs);
CheckerFactory program_exits_checker(const std::vector<ProgramPlan>& programs);

}  // namespace logquake::scenario
