// The command, settings, users and scripts with which a real database server starts.
#pragma once

#include <string>
#include <string_view>

#include "harness/run/database_servers.h"
#include "models/cluster.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario::real_database {

/// The superuser as whom logquake reads the tables. It has no password.
inline constexpr const char* observer_user = "logquake";

ProgramPlan server_launch(const ClusterDatabaseServer& server, const DatabaseSoftware& software);

/// Whether the server takes any user name and password.
bool trusts_all(const ClusterDatabaseServer& server);
/// Between two `quote` characters, with those inside doubled.
std::string sql_quoted(std::string_view text, char quote);

}  // namespace logquake::scenario::real_database
