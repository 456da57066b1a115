// Draws the faults that a guided hunt adds at a step, within the limits of the scenario's own random
// faults.
#pragma once

#include <vector>

#include "harness/campaign/step_recorder.h"
#include "harness/scenario/fault_mix.h"
#include "sim/fault.h"
#include "sim/random.h"

namespace logquake::scenario {

/// What an attack must know of the run that it repeats.
struct AttackedRun {
  const FaultMix& mix;
  const FaultTargets& targets;
  const std::vector<NodeOutage>& outages;
  const FailoverTimes& failovers;
};

/// A failure or a change of role at the step; no steps if none is allowed there. Its faults are of
/// the mix's families, spare the same nodes, and never damage synced data. It takes a node out only
/// if the group can bear that, unless the mix itself ignores this limit.
sim::FaultPlan draw_attack(const RunStep& step, const AttackedRun& run, sim::Random& random);

}  // namespace logquake::scenario
