// Reads and validates the [[program]] tables.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/serve/endpoint/door.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario {

std::vector<ProgramPlan> read_programs(TableReader& root, const std::vector<Door>& doors);

/// Makes each `directory` absolute, so that a stored copy of the scenario finds the same files.
void resolve_program_directories(Value& document, const std::string& scenario_file);

/// One regular expression, or a list of them.
std::vector<LinePattern> read_line_patterns(TableReader& table, std::string_view key);

/// A table of texts; whole numbers and booleans count as their spelling.
std::map<std::string, std::string> read_text_table(TableReader& table, std::string_view key);

}  // namespace logquake::scenario
