// Whether a run starts programs, records them, or replays their journal.
#pragma once

#include <memory>

#include "harness/programs/program_host.h"
#include "sim/simulation.h"

namespace logquake::scenario {

/// The host of the run that `simulation` belongs to.
std::shared_ptr<ProgramHost> program_host_of(sim::Simulation& simulation);

}  // namespace logquake::scenario
