#include "scenarios/postgres/wire/postgres_door.h"

#include <algorithm>

#include "harness/run/replay_command.h"
#include "models/database/values/engine_kind.h"
#include "scenarios/database/plan/postgres_support.h"
#include "scenarios/postgres/wire/postgres_protocol.h"
#include "sim/base/format.h"

namespace logquake::scenario {

Door postgres_door(const ClusterDatabaseServer& server, const std::string& database) {
  const bool has_password = !server.password.empty() &&
                            std::ranges::count(server.accounts, "*", &ClusterAccount::user) == 0;
  return {
      .inside = {server.node, server.port},
      .protocol = "database",
      .usual_port = database::postgres_engine.port,
      .interpreter =
          [has_password](const Advertise&) { return postgres_interpreter(has_password); },
      .example = format("{}psql -h {{host}} -p {{port}} -U {} {}",
                        has_password ? format("PGPASSWORD={} ", shell_quoted(server.password)) : "",
                        shell_quoted(server.user), shell_quoted(database)),
      .details = {{"user", server.user},
                  {"password", server.password},
                  {"database", database},
                  {"engine", "postgres"}}};
}

}  // namespace logquake::scenario
