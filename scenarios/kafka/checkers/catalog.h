// The table of the checkers in this folder.
#pragma once

#include "scenarios/common/checker_table.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

CheckerTable kafka_checker_table();

}  // namespace logquake::scenario
