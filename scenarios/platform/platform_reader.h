// What a scenario file says about the platform itself, table by table.
#pragma once

#include "harness/document/table_reader.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/database/plan/database_trial.h"
#include "scenarios/database/plan/database_users.h"
#include "scenarios/platform/plan/kafka_plan.h"

namespace logquake::scenario {

// Called in this order: each may count on what those before it have read.

void read_cluster(TableReader& root, KafkaPlan& plan);  // [cluster]
void read_databases(TableReader& root, KafkaPlan& plan, DatabaseUsers& users,
                    DatabaseTrial& trial);                                       // [[database]]
void read_connect(TableReader& root, KafkaPlan& plan);                           // [connect]
void read_topics(TableReader& root, KafkaPlan& plan);                            // [[topic]]
void read_connectors(TableReader& root, KafkaPlan& plan, DatabaseUsers& users);  // [[connector]]
/// Makes the database server that the connector means answer to its host, user and password.
void let_in(const PlacedConnector& connector, KafkaPlan& plan, DatabaseUsers& users,
            Problems& problems);

}  // namespace logquake::scenario
