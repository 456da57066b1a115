// The real database servers of one run, and their checker.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>

#include "harness/run/database_servers.h"
#include "harness/scenario/kit.h"
#include "models/cluster.h"
#include "scenarios/common/store_world.h"

namespace logquake::scenario::real_database {

inline constexpr const char* recovery_checker_name = "real-database-recovers";

/// DatabaseWorld still runs the SQL workloads.
std::unique_ptr<World> databases_world(sim::Simulation& simulation, const ClusterSettings& cluster,
                                       const std::map<std::string, DatabaseSoftware>& software);
/// Adds that world's nodes, just before Cluster would add the models.
std::unique_ptr<StoreWorld> placement_world(sim::Simulation& simulation, const KafkaPlan& plan);
CheckerFactory recovery_checker(const ClusterSettings& cluster);

}  // namespace logquake::scenario::real_database
