// SHOW MASTER STATUS, FLUSH BINARY LOGS and their kin. Source: C-DB-47, 53, 64, 84.
#pragma once

#include <optional>
#include <string_view>

#include "models/database/rows/statement_context.h"

namespace logquake::database {

/// Errors: 1220, 1373; 1381 where the log is off.
SqlResult<ResultSet> run_binlog_command(StatementContext& session, BinlogCommand command);

/// @@log_bin, @@gtid_binlog_pos and the like; nothing for others.
std::optional<Value> binlog_variable(const Engine& engine, std::string_view name);

}  // namespace logquake::database
