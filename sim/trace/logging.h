// Logs are a view of the trace: facts rendered as lines, stamped with simulated time. The one door
// to spdlog.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "sim/trace/trace.h"

namespace logquake::sim {

/// Gives `write` a line for each trace event at `least` or above, as it is recorded.
void log_to(Trace& trace, Level least, std::function<void(std::string_view)> write);

}  // namespace logquake::sim
