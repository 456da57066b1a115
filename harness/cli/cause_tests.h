// The experiments of `run` and `hunt`, and their budgets.
#pragma once

#include <span>
#include <vector>

#include "harness/campaign/hunt_report.h"
#include "harness/scenario/scenario.h"

namespace logquake::scenario {

/// Fills in `report.experiments` if a cause was not traced. They end after `time` at the latest.
void test_causes_of_run(const Scenario& scenario, const sim::Strategy& strategy, Duration time,
                        report::RunReport& report);

/// Tests the faults and workloads of the first run with each harm whose cause was not traced.
std::vector<report::Diagnosis> test_causes_of_hunt(const HuntReport& hunt,
                                                   std::span<const Scenario> scenarios, int jobs);

/// Runs the alternatives of guessed values.
std::vector<report::Question> test_guesses_of_hunt(const HuntReport& hunt,
                                                   std::span<const Scenario> scenarios, int jobs);

}  // namespace logquake::scenario
