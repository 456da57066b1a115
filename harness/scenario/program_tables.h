// What the engine knows of a scenario's [[program]] tables. A plugin reads and validates them.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/value.h"

namespace logquake::scenario {

std::span<const Value> program_tables(const Value& document);
bool has_programs(const Value& document);
std::vector<std::string> program_names(const Value& document);

/// " --allow-programs" if a command that runs the scenario needs it; otherwise empty.
std::string_view programs_flag(const Value& document);

/// Programs declare their probes at run time, as "PROGRAM.NAME".
bool is_program_probe(std::string_view probe, std::span<const std::string> programs);

}  // namespace logquake::scenario
