// Which differences the user has accepted, and what accepting a deviation adds.
#pragma once

#include <string>
#include <vector>

#include "scenarios/effects/plan/effects_plan.h"

namespace logquake::scenario::effects {

/// What remains when each acceptance that applies as a whole is taken away.
std::vector<Difference> not_accepted(const std::vector<Difference>& differences,
                                     const std::string& input,
                                     const std::vector<Acceptance>& accepted, bool is_acknowledged);

/// Whether a deviation that a longer or busier run also has without faults is the service's normal course,
/// such as a late clean-up or a stock that is sold out. An effect that never came is not, and neither is
/// a duplicate or a deletion among quick inputs: that is a race.
bool is_excused_by_control(const report::Deviation& without_faults, bool has_more_inputs);

/// None for a service that is stuck. A lack is accepted only together with all that came instead.
/// Invariant: with them, none of the deviation's differences remains.
std::vector<Acceptance> acceptances_of(const report::Deviation& deviation);

}  // namespace logquake::scenario::effects
