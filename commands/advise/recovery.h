// Tells waiting during an injected outage from slow recovery.
#pragma once

#include "harness/run/runner.h"

namespace logquake::scenario::advice {

/// Whether a fault took a node or a link away, and no stall lasted for a minute while all were there.
bool only_waits_for_faults(const RunResult& result);

}  // namespace logquake::scenario::advice
