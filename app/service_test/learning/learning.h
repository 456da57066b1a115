// The effects of one kind of input, from two runs without faults. What differs between those runs varies by
// itself, as in Sieve (OSDI 2022), and everything else is compared.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "scenarios/effects/plan/observation.h"

namespace logquake::scenario::service_test {

/// All judged inputs must be of that kind. `varied` has another seed, clock and number of inputs, and
/// each marker at another position. What cannot be compared becomes an effect with a gap.
std::vector<effects::Effect> learn_effects(const effects::Input& input,
                                           const effects::Observation& plain,
                                           const effects::Observation& varied);

using ValueTest = std::function<bool(const std::string& field, const std::string& value)>;
/// They are still compared, but the effects file does not show them.
void replace_by_digests(effects::Effect& effect, const ValueTest& is_hidden);

/// Whether it has printed as many errors as there were inputs.
bool fails_for_each_input(const std::string& program, const effects::Observation& observation);
bool is_data_file(const std::string& path);

/// From that input to its last change, not counting a later clean-up.
Duration latency_of(const effects::Input& input, const effects::SentInput& sent,
                    const effects::Observation& observation);

}  // namespace logquake::scenario::service_test
