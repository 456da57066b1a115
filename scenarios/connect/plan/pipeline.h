// Connectors in the pipeline, as their classes describe them.
#pragma once

#include "scenarios/common/pipeline.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/connect/plan/planned_connectors.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

/// "source orders", "sink warehouse".
Phrase title_of_connector(const PlacedConnector& connector);

/// `databases` has the tables that sources may read.
void describe_connectors(const KafkaPlan& plan, const PlannedConnectors& connectors,
                         const DatabaseTrial& databases, Pipeline& pipeline);

}  // namespace logquake::scenario
