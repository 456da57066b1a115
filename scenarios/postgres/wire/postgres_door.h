// Where real clients reach a PostgreSQL server.
#pragma once

#include <string>

#include "harness/endpoint/door.h"
#include "models/cluster.h"

namespace logquake::scenario {

Door postgres_door(const ClusterDatabaseServer& server, const std::string& database);

}  // namespace logquake::scenario
