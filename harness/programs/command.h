// Finds the executable behind a command as a shell would, without running anything.
#pragma once

#include <string>
#include <vector>

#include "harness/programs/program_host.h"
#include "sim/base/result.h"

namespace logquake::scenario {

struct ResolvedCommand {
  std::vector<std::string> words;  // the first is the absolute path of an x86-64 executable
  std::string search_path;         // the program's PATH
};

/// Follows PATH, shims and `#!` lines. An error says what to write instead.
Result<ResolvedCommand> resolve_command(const ProgramLaunch& launch);

}  // namespace logquake::scenario
