// Which exits of a program are failures (S-PRG-1).
#pragma once

#include <string>
#include <string_view>

#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/plan/program_plan.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

/// Empty if the exit is allowed.
Phrase forbidden_exit_text(std::string_view machine, const ProgramExited& exit,
                           const ProgramPlan& program);

}  // namespace logquake::scenario
