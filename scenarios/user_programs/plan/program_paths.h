// The keys of a [[program]] that name files: `image`, `workdir`, `mounts` and `volumes`.
#pragma once

#include <string>

#include "harness/document/table_reader.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario {

/// Needs `program.directory`.
void read_program_paths(TableReader& table, ProgramPlan& program);

/// Makes each `directory`, image and mounted file absolute, so that a stored copy of the scenario finds the
/// same files.
void resolve_program_paths(Value& document, const std::string& scenario_file);

/// Not part of reading, because a journal replays on a computer that lacks the files.
void check_mounted_files(const Value& document, Problems& problems);

}  // namespace logquake::scenario
