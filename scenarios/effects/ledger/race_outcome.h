// Compares how two overlapping inputs have ended with how they end one after the other.
#pragma once

#include <optional>

#include "scenarios/effects/plan/observation.h"

namespace logquake::scenario::effects {

/// The plan must have a race. Invariant: ids and times that differ between runs are left out, so
/// two runs of one serial order have the same outcome.
RaceOutcome race_outcome_of(const EffectsPlan& plan, const Observation& observation);

/// Whether a counter did not follow an input at once, as with a sum that a timer stores. The last input may be a repeat, so it does not count.
bool has_late_counter(const EffectsPlan& plan, const Observation& observation);

/// The differences from the closest serial outcome. Nothing if one is equal, and has acknowledged
/// each input that `found` has. So a race may refuse an input, as optimistic locking does, if that
/// leaves nothing.
std::optional<report::Deviation> race_deviation(const EffectsPlan& plan, const RaceOutcome& found);

}  // namespace logquake::scenario::effects
