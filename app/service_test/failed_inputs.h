// Recognises a sample that only ever takes the service's error path. Faults then test nothing of interest.
#pragma once

#include <optional>

#include "scenarios/effects/plan/observation.h"

namespace logquake::scenario::service_test {

/// A final value of each input that says so, such as status=failed, and that is not from the sample.
std::optional<report::Difference> failure_value_of(const effects::Input& input);

/// A place that each input reaches in the `calm` run. It needs two signs, so that no name decides alone:
/// a dead letter's name, an error for each input, and that the malformed record arrives there too.
/// A verbatim copy of the input also confirms the name.
std::optional<effects::EffectPlace> dead_letter_place_of(const effects::Input& input,
                                                         const effects::Observation& calm,
                                                         const effects::Observation& malformed);

}  // namespace logquake::scenario::service_test
