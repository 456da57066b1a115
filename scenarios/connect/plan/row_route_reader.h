// The route of an [[expect]] with `rows-converge`: from which table to which, and by what key.
#pragma once

#include "harness/document/table_reader.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/connect/plan/planned_connectors.h"
#include "scenarios/connect/plan/row_route.h"

namespace logquake::scenario {

/// Reads `from`, `to` and `key`; tables that the scenario does not have are problems, and so are
/// rows that no connector could carry.
RowRoute read_row_route(TableReader& parameters, const KafkaPlan& plan,
                        const PlannedConnectors& connectors);

}  // namespace logquake::scenario
