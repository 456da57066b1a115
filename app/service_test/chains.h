// Which earlier samples an input needs as its preparation.
#pragma once

#include <vector>

#include "scenarios/effects/plan/effects_plan.h"

namespace logquake::scenario::service_test {

/// Those of `earlier` whose answers it uses, also through others, in their order.
std::vector<effects::Sample> providers_of(const effects::Sample& sample,
                                          const std::vector<effects::Sample>& earlier);

/// For a sample that does not say what it needs, the likeliest first: POST /orders/1/cancel may need the id
/// that POST /orders returns, and a withdrawal of "kim" the request in which "kim" signs up.
std::vector<effects::Input> guessed_chains(const effects::Sample& sample,
                                           const std::vector<effects::Sample>& earlier);

}  // namespace logquake::scenario::service_test
