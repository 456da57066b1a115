// Picks the fault that a guided hunt adds at an event, within the limits of the scenario's own
// random faults.
#pragma once

#include <string>
#include <vector>

#include "harness/hunt/state_tracker.h"
#include "harness/scenario/fault_mix.h"
#include "sim/fault.h"
#include "sim/random.h"

namespace logquake::scenario {

/// Whether the mix has a family from which faults can be added.
bool allows_branch_faults(const FaultMix& mix);

/// A fault at that event, with the restart that ends it; no steps if none is allowed there. Its kind
/// is one that the mix can draw, and its node is not spared from it. It takes a node out only if
/// the group can bear that besides `outages`, unless the mix itself ignores this limit.
sim::FaultPlan draw_branch_fault(const ReachedState& at, const FaultMix& mix,
                                 const FaultTargets& targets,
                                 const std::vector<NodeOutage>& outages, sim::Random& random);

}  // namespace logquake::scenario
