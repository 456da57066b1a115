#include "scenarios/connect/plan/planned_connectors.h"

#include "models/connect/data/debezium_version.h"
#include "scenarios/common/system.h"

namespace logquake::scenario {

void PlannedConnectors::update(const KafkaPlan& plan) {
  const auto complete = [&plan](std::vector<PlacedConnector>& parsed,
                                const std::vector<std::string>& bodies) {
    while (parsed.size() < bodies.size()) parsed.push_back(posted_connector(bodies[parsed.size()]));
    for (auto& each : parsed) {
      each.config = connect::with_workers_debezium(std::move(each.config), plan.worker_settings);
      each.locate(plan.cluster);
    }
  };
  complete(declared, plan.operations.connectors);
  complete(typed, plan.typed_connectors);
}

const PlannedConnectors& connectors_in(const SharedSetup& setup) {
  static const PlannedConnectors none;
  return setup.connectors == nullptr ? none : *setup.connectors;
}

}  // namespace logquake::scenario
