// Starts the programs, or says why they do not start.
#pragma once

#include <string>

#include "app/service_test/result.h"
#include "app/service_test/workbench.h"

namespace logquake::scenario::service_test {

/// Repeats a run without faults until nothing more can be added. If the programs still cannot run, its `doubt` has their own and the servers' errors, and what to install or build.
TrialResult run_with_repairs(Workbench& bench, const Trial& trial, const std::string& what);

/// The last error of a server, and the last that the program printed, from that time on; empty if there is none.
std::string errors_of(const std::string& program, const Observation& observation,
                      Duration since = {});
/// Why the programs cannot be started, with the commands that install or build them; empty if they can.
/// A frontend or tool that cannot be started is turned off instead.
std::string launch_advice(Workbench& bench);
/// The entry of `not_checked` that report_broken_programs() replaces if the program is off.
std::string unreached_program_text(const std::string& program);
/// Lists the programs that were turned off because they fail. Without one that may be part of the service, the test cannot pass.
/// Then calls add_start_advice().
void report_broken_programs(const Workbench& bench, TestResult& result);
/// The services, programs and connectors that `init` has left out.
std::vector<std::string> parts_that_do_not_run(const Scenario& scenario);

}  // namespace logquake::scenario::service_test
