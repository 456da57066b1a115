// The experiments of `run` and `hunt`, and their budgets.
#pragma once

#include <span>
#include <vector>

#include "harness/hunt/hunt_report.h"
#include "harness/scenario/scenario.h"

namespace logquake::scenario {

/// Fills in `report.experiments`, and the action for that harm. They end after `time` at the latest.
void test_worst_harm(const Scenario& scenario, const sim::Strategy& strategy, Duration time,
                     report::RunReport& report);

/// At most one: of the first run that is failed by a harm whose cause it does not show.
std::vector<report::Diagnosis> test_cause_of_failure(const HuntReport& hunt,
                                                     std::span<const Scenario> scenarios, int jobs);

/// Runs the alternatives of guessed values.
std::vector<report::Question> test_guesses_of_hunt(const HuntReport& hunt,
                                                   std::span<const Scenario> scenarios, int jobs);

}  // namespace logquake::scenario
