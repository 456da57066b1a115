// Tells a fix from a change that turns a part of the pipeline off.
#pragma once

#include <vector>

#include "commands/advise/experiments.h"

namespace logquake::scenario::advice {

/// Inserts, updates and deletes rows of each table that a connector reads, without faults. Returns false
/// if less arrives with `changes` than without them, or if the runs are beyond the budget.
bool keeps_new_writes_arriving(Experiments& experiments, const Scenario& scenario,
                               const std::vector<SettingChange>& changes);

}  // namespace logquake::scenario::advice
