// CREATE, ALTER, DROP and TRUNCATE, of databases, tables and users.
#pragma once

#include "models/database/rows/statement_context.h"
#include "models/database/sql/statement.h"

namespace logquake::database {

/// Commits the open transaction first, waits for the tables' users, and logs the statement as text.
/// Source: C-DB-35, 50, 52, 80, 87.
SqlResult<ResultSet> define(StatementContext& session, const Statement& statement);

}  // namespace logquake::database
