// Runs programs on this computer, under the loader.
#pragma once

#include <memory>
#include <string>

#include "harness/programs/program_host.h"

namespace logquake::scenario {

/// Owns the machines' /data and /tmp, and removes them at its end.
std::unique_ptr<ProgramHost> real_program_host();

/// Why this computer cannot run the command, and what to write instead; empty if it can. Runs none of the user's code.
std::string launch_problem(const ProgramLaunch& launch);

}  // namespace logquake::scenario
