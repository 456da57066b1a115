// Collects the stacks that programs print in the run in which `logquake test` looks for source lines.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/effects/plan/observation.h"
#include "sim/trace/trace.h"

namespace logquake::scenario::effects {

/// `event` is of a program's node. Before the first input only subscriptions are kept.
void note_call_site(const sim::TraceEvent& event, Duration at, bool is_starting,
                    std::vector<CallSite>& sites);
/// Reads "logquake-site send\tFILE:LINE\tFILE:LINE" of our agents, and the stack dump of Go.
void note_printed_stack(std::string_view line, CallSite site, std::vector<CallSite>& sites);

}  // namespace logquake::scenario::effects
