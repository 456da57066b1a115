// Reads [[database]] and loads its SQL into a dry-run server.
#pragma once

#include "harness/document/table_reader.h"
#include "scenarios/common/database_users.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/database/plan/database_trial.h"

namespace logquake::scenario {

void read_databases(TableReader& root, KafkaPlan& plan, DatabaseUsers& users,
                    DatabaseTrial& trial);  // [[database]]

}  // namespace logquake::scenario
