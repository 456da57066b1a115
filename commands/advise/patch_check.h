// Makes the patch of the advice from those edits that hold on a copy of the user's files.
#pragma once

#include "commands/advise/advice.h"
#include "commands/advise/experiments.h"

namespace logquake::scenario::advice {

/// Fills `patch` and `patch_check`. A change that is not in the patch loses its `edits`.
void add_verified_patch(Advice& advice, const Scenario& scenario, Experiments& experiments);

}  // namespace logquake::scenario::advice
