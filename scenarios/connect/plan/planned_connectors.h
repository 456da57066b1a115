// A scenario's connectors, parsed once. KafkaPlan has only the bodies that are posted.
#pragma once

#include <vector>

#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/connect/plan/placed_connector.h"

namespace logquake::scenario {

struct SharedSetup;

struct PlannedConnectors {
  std::vector<PlacedConnector> declared{};  // in the order of OperatorPlan::connectors
  std::vector<PlacedConnector> typed{};     // in the order of KafkaPlan::typed_connectors

  /// Parses the bodies that the plan has gained, and finds the servers of all connectors.
  void update(const KafkaPlan& plan);
};

/// Empty on a platform without Connect. Valid as long as `setup`.
const PlannedConnectors& connectors_in(const SharedSetup& setup);

}  // namespace logquake::scenario
