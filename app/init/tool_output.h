// Runs a tool that is installed on this computer.
#pragma once

#include <string>

namespace logquake::scenario::init {

/// Empty if the tool is missing, fails, or exceeds 20 s or 8 MiB.
std::string tool_output(const std::string& command);

}  // namespace logquake::scenario::init
