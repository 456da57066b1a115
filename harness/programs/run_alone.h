// Runs a program outside any simulation: time passes as it asks, and there is no other machine.
#pragma once

#include <functional>
#include <string_view>

#include "harness/programs/program_host.h"
#include "sim/base/result.h"

namespace logquake::scenario {

/// Ends when the program exits with 0, or is idle after `on_output` has returned false. That gets
/// the standard output. Its clocks stay before those of any run. Errors: io_error.
Status run_alone(ProgramProcess& process, const std::function<bool(std::string_view)>& on_output);

}  // namespace logquake::scenario
