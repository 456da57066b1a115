// What the runner derives from a scenario before the run starts.
#pragma once

#include <cstdint>

#include "harness/run/runner.h"
#include "sim/simulation.h"

namespace logquake::scenario {

sim::Options simulation_options(const Scenario& scenario, const RunRequest& request,
                                const sim::Strategy& strategy);

/// When the last step in play that is bound to an instant, or follows such a step, has struck.
Duration last_strike(const sim::FaultPlan& plan, std::uint64_t seed);

}  // namespace logquake::scenario
