// Two runs side by side: what differed before they began, and where they part.
#pragma once

#include <cstdint>
#include <vector>

#include "harness/inspect/run_difference.h"
#include "harness/inspect/setting_difference.h"
#include "harness/scenario/scenario.h"
#include "reports/html/compared_run.h"
#include "reports/run_report.h"

namespace logquake::scenario {

/// A recorded run and the scenario that it is of; both must outlive what is made of them.
struct RunOfScenario {
  const Scenario& scenario;
  const report::RunReport& report;
};

struct RunComparison {
  std::vector<SettingDifference> settings;  // with those that the seeds draw
  std::vector<SettingDifference> plan;
  RunDifference facts;
};
RunComparison comparison_of(const RunOfScenario& first, const RunOfScenario& second);

/// How a page shows `other` beside the run that it is about; whoever asks says what they are
/// called.
report::ComparedRun beside(const RunOfScenario& own, const RunOfScenario& other,
                           const RunComparison& comparison);

}  // namespace logquake::scenario
