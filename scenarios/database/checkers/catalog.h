// The table of the checkers in this folder.
#pragma once

#include <string>
#include <vector>

#include "scenarios/common/checker_table.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

CheckerTable database_checker_table();

/// The `table` key of an [[expect]].
std::vector<KeyChoice> table_key();
/// Hides the replicas' copies of `table` from the checker.
CheckerFactory on_primary(CheckerFactory checker, const std::string& table, KafkaPlan& plan);

}  // namespace logquake::scenario
