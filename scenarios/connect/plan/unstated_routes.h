// The ways that rows take by the connectors' settings: who lays one expects the rows to arrive,
// also where the scenario does not say so.
#pragma once

#include <vector>

#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/connect/plan/planned_connectors.h"
#include "scenarios/connect/plan/row_route.h"
#include "scenarios/database/plan/database_trial.h"

namespace logquake::scenario {

/// From each table that a JDBC source reads, and that has rows or gets some, to where a JDBC sink
/// writes its topic. Only where one column tells which rows are the same, and no setting makes
/// other rows of them or holds them back: of others nobody but the user knows what is expected.
std::vector<RowRoute> unstated_routes(const KafkaPlan& plan, const PlannedConnectors& connectors,
                                      const DatabaseTrial& databases);

/// What sinks write that none of the plan's promises compares, nor `more`.
std::vector<SinkTable> uncompared_tables(const KafkaPlan& plan,
                                         const std::vector<RowRoute>& more = {});

}  // namespace logquake::scenario
