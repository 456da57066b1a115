// Whether a run starts programs, records them, or replays their journal.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "harness/programs/program_host.h"
#include "sim/simulation.h"

namespace logquake::scenario {

/// The host of the run that `simulation` belongs to.
std::shared_ptr<ProgramHost> program_host_of(sim::Simulation& simulation);

/// Whether the run replays a journal of that version, or an older one. `host` is program_host_of().
bool replays_journal_up_to(const ProgramHost& host, int version);

/// Makes these lines the run's only findings, with the verdict `unknown`: what a program does after
/// the simulator has refused it something proves nothing. `host` is program_host_of().
void report_obstacles(ProgramHost& host, std::vector<std::string> lines);

}  // namespace logquake::scenario
