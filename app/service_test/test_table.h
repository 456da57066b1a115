// The table [test] of a scenario, in which the owner of a service writes its inputs.
#pragma once

#include <string>
#include <vector>

#include "app/service_test/samples/samples.h"
#include "commands/cli/settings.h"
#include "scenarios/effects/plan/effects_file.h"

namespace logquake::scenario::service_test {

/// The end of a drafted scenario. All its keys are comments.
std::string drafted_test_table();
/// A whole scenario for a project in which no program was found.
std::string blank_scenario();

/// Adds the table's keys to `settings`, whose flags come first, and returns the samples of both.
/// The table's samples and input are left out if `file` has been learnt from them, and `file`
/// then notes them.
std::vector<SampleText> merge_test_table(const Scenario& scenario, effects::EffectsFile& file,
                                         Settings& settings);

}  // namespace logquake::scenario::service_test
