// What the seed of a run settles before it begins.
#pragma once

#include <cstdint>

#include "harness/scenario/scenario.h"
#include "sim/fault.h"
#include "sim/schedule/strategy.h"

namespace logquake::scenario {

/// The scenario's own strategy; without one, `fifo` where no faults are drawn and otherwise what
/// the seed draws: half of the seeds fifo, a quarter random, a quarter pct.
sim::Strategy strategy_for(const Scenario& scenario, std::uint64_t seed);
/// The scenario's steps and what the seed draws on top.
sim::FaultPlan plan_for(const Scenario& scenario, std::uint64_t seed);

}  // namespace logquake::scenario
