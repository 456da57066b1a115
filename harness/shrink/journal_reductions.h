// How the journal of a served platform becomes shorter.
#pragma once

#include <vector>

#include "harness/shrink/reduction.h"

namespace logquake::scenario {

/// Without faults, without connections, without what they sent last; none without a journal.
std::vector<Reduction> journal_reductions(const Scenario& scenario);

}  // namespace logquake::scenario
