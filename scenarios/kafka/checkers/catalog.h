// The table of the checkers in this folder.
#pragma once

#include "scenarios/common/checker_table.h"
#include "scenarios/kafka/plan/cluster_plan.h"

namespace logquake::scenario {

CheckerTable<ClusterPlan, ClusterDraft> kafka_checker_table();

}  // namespace logquake::scenario
