// Variants of a scenario that a change must survive to count as a fix.
#pragma once

#include "harness/document/value.h"
#include "sim/base/time.h"
#include "sim/fault.h"

namespace logquake::scenario::advice {

/// Each fault lasts ten times as long, by its `for`, by the step that undoes it, or until the end of
/// `length`, which grows with it. Invariant: each fault still begins when it did.
Value with_longer_faults(Value document, sim::FaultPlan plan, Duration length);

/// Each workload with `every` or `count` does ten times as much in the same time.
Value with_more_load(Value document);

}  // namespace logquake::scenario::advice
