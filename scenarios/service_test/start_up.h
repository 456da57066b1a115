// Gives the programs what they ask for: hosts, servers, databases, users, tables and topics.
#pragma once

#include <string>

#include "scenarios/service_test/workbench.h"

namespace logquake::scenario::service_test {

/// Repeats a run without faults until nothing more can be added. If the programs still cannot run, its `doubt` has their own and the servers' errors, and what to install or build.
TrialResult run_with_repairs(Workbench& bench, const Trial& trial, const std::string& what);

/// The last error of a server, and the last that the program printed, from that time on; empty if there is none.
std::string errors_of(const std::string& program, const Observation& observation,
                      Duration since = {});
/// Why the programs cannot be started, with the commands that install or build them; empty if they can.
std::string launch_advice(const Workbench& bench);

}  // namespace logquake::scenario::service_test
