// Log-based connectors in a plan, and the [[expect]] that compares a table with its copy.
#pragma once

#include <vector>

#include "harness/document/table_reader.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/connect/plan/mirror.h"
#include "scenarios/connect/plan/planned_connectors.h"

namespace logquake::scenario {

/// Of the plan's connectors those that read a binary log or a WAL.
std::vector<PlannedCapture> captures_of(const KafkaPlan& plan, const PlannedConnectors& connectors);

/// Reads `from` and `to`, and finds the two connectors between them.
Mirror read_mirror(TableReader& parameters, const KafkaPlan& plan,
                   const PlannedConnectors& connectors);

}  // namespace logquake::scenario
