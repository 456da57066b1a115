// Reads and validates the [[program]] tables.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/endpoint/door.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario {

std::vector<ProgramPlan> read_programs(TableReader& root, const std::vector<Door>& doors);

/// A text, or the spelling of a whole number or a boolean.
std::optional<std::string> scalar_text(const Value& value);

/// The elements of a list, or any other value alone. `value` may be null.
std::vector<Value> one_or_many(const Value* value);

/// One regular expression, or a list of them.
std::vector<LinePattern> read_line_patterns(TableReader& table, std::string_view key);

/// A table of texts; whole numbers and booleans count as their spelling.
std::map<std::string, std::string> read_text_table(TableReader& table, std::string_view key);

}  // namespace logquake::scenario
