// Loads the scenario of a stepped run, with the handlers of the test as its programs.
#pragma once

#include <optional>

#include "harness/run/allow_programs.h"
#include "harness/steps/step_protocol.h"

namespace logquake::scenario {

/// The test that starts this process may name commands, because it could run them itself. The
/// commands of its scenario still need --allow-programs.
class StepsScenarios {
 public:
  explicit StepsScenarios(const Catalog& catalog) : catalog_(catalog) {}

  /// Errors: invalid_argument.
  Result<Scenario> load(const StepProtocol::ScenarioRequest& request);

 private:
  const Catalog& catalog_;
  const bool allows_all_programs_ = AllowPrograms::is_active();
  /// It lasts as long as the process, so that all runs share the handlers' start-up snapshots.
  std::optional<AllowPrograms> for_handlers_;
};

}  // namespace logquake::scenario
