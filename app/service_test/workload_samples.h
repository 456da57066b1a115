// The workloads of a scenario as samples.
#pragma once

#include <vector>

#include "harness/scenario/scenario.h"
#include "scenarios/effects/plan/sample.h"

namespace logquake::scenario::service_test {

/// Those that the user has written. Of those that `init` has guessed, only the route is kept.
std::vector<effects::Sample> workload_samples(const Scenario& scenario,
                                              std::vector<effects::Sample>& routes);

}  // namespace logquake::scenario::service_test
