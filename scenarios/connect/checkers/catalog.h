// The table of the checkers in this folder.
#pragma once

#include "scenarios/common/checker_table.h"
#include "scenarios/connect/plan/connect_plan.h"

namespace logquake::scenario {

CheckerTable<ConnectPlan, ConnectDraft> connect_checker_table();

}  // namespace logquake::scenario
