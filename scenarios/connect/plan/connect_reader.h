// Reads [connect] and [[connector]], after the cluster and the databases.
#pragma once

#include <string>

#include "harness/document/table_reader.h"
#include "scenarios/common/database_users.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/connect/plan/planned_connectors.h"

namespace logquake::scenario {

void read_connect(TableReader& root, KafkaPlan& plan);  // [connect]

PlannedConnectors read_connectors(TableReader& root, KafkaPlan& plan,
                                  DatabaseUsers& users);  // [[connector]]

/// Makes the database server that the connector means answer to its host, user and password.
void let_in(const PlacedConnector& connector, KafkaPlan& plan, DatabaseUsers& users,
            Problems& problems);

/// The server at which that connector logs in; empty where the plan has no replica, for then a
/// table's name says it.
std::string server_of_connector(const KafkaPlan& plan, const PlacedConnector& connector);

/// The route with the servers of its source and its sink.
RowRoute with_servers(RowRoute route, const KafkaPlan& plan, const PlannedConnectors& connectors);

/// Whether distributed workers run with exactly.once.source.support=enabled.
bool has_exactly_once_sources(const KafkaPlan& plan);
/// Whether two servers have a database of the same name, which row events do not tell apart.
bool has_twin_databases(const ClusterSettings& cluster);

}  // namespace logquake::scenario
