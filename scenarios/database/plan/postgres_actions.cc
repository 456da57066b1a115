#include "scenarios/database/plan/postgres_actions.h"

#include "scenarios/common/database_users.h"
#include "sim/base/format.h"

namespace logquake::scenario {

std::string failover_problem(const ClusterSettings& cluster, std::string_view server) {
  for (const auto& each : cluster.databases) {
    if (each.engine->has_standbys && !each.primary.empty() &&
        (each.node == server || each.primary == server))
      return {};
  }
  return format("expected the `server` of a PostgreSQL [[replica]] or of its primary, found \"{}\"",
                server);
}

std::string stop_postgres_problem(const ClusterSettings& cluster, std::string_view server) {
  const auto* found = server_named(cluster, std::string(server));
  if (found != nullptr && has_wal(*found)) return {};
  return format("expected a PostgreSQL `server`, found \"{}\"", server);
}

}  // namespace logquake::scenario
