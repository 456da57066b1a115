// The table of the checkers in this folder.
#pragma once

#include "scenarios/common/checker_table.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/connect/plan/planned_connectors.h"

namespace logquake::scenario {

CheckerTableWith<PlannedConnectors> connect_checker_table();

}  // namespace logquake::scenario
