// Which topics the sinks of a scenario will read, and into which tables, as far as their settings
// tell.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/connect/plan/planned_connectors.h"

namespace logquake::scenario {

/// The scenario's own topics, and those that its loads write to.
std::set<std::string> topics_beside_sources(const KafkaPlan& plan);
/// The plan's connectors, with the topics that their patterns match.
std::vector<PlacedConnector> with_matched_topics(const KafkaPlan& plan,
                                                 const PlannedConnectors& connectors,
                                                 const DatabaseTrial& databases);

/// Fills in the plan's `sinks`, `topic_discovery` and `capture_delay`, once all connectors and loads are read.
void plan_sinks(KafkaPlan& plan, const PlannedConnectors& connectors,
                const DatabaseTrial& databases);

}  // namespace logquake::scenario
