// CHANGE MASTER TO, START SLAVE and their kin, and the variables of replication. Source: C-DB-70 to
// 74, 84.
#pragma once

#include <optional>
#include <string_view>

#include "models/database/sql/statement.h"
#include "models/database/storage/engine.h"
#include "models/database/wire/result_set.h"

namespace logquake::database {

/// STOP SLAVE blocks until the group at hand is applied. Errors: 1198, 1200.
SqlResult<ResultSet> run_replica_command(Engine& engine, const ReplicaCommand& command);

/// @@read_only, @@gtid_slave_pos and the like; nothing for others.
std::optional<Value> replication_variable(const Engine& engine, std::string_view name);
/// SET GLOBAL of one of those. Errors: 1198, 1231, 1238, 1941.
SqlStatus set_replication_variable(Engine& engine, std::string_view name, const Value& value);

/// Gives the setting of that name a value, as an option file or SET GLOBAL does. Nothing for another
/// name, false for a value that is unfit.
std::optional<bool> set_replication_option(ReplicationSettings& settings, std::string_view name,
                                           std::string_view value);

}  // namespace logquake::database
