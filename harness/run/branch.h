// Branches of a run: the same seed with more faults. They are [[fault]] steps with `branch = true`,
// added by --set, so a branch has a run name, and replays and shrinks like any other run.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/scenario/scenario.h"
#include "sim/base/result.h"
#include "sim/fault.h"

namespace logquake::scenario {

/// Appends `more`, whose steps count from 0, and renumbers them to follow the plan's own.
void append_steps(sim::FaultPlan& plan, const sim::FaultPlan& more);

/// The --set assignments that add `more` after the branch steps `earlier`, one for each step.
std::vector<std::string> branch_assignments(sim::FaultPlan earlier, const sim::FaultPlan& more);

/// The scenario as if its command line had ended with these assignments. Reads no file.
/// Errors: invalid_argument.
Result<Scenario> branch_of(const Scenario& scenario, const std::vector<std::string>& assignments);

/// The branch of the hunt's `scenario` that a run name means; nothing if the run is not a branch.
std::optional<Scenario> branch_named(const Scenario& scenario, const std::string& run_name);

}  // namespace logquake::scenario
