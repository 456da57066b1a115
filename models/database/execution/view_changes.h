// INSERT, UPDATE and DELETE through a view of one table.
#pragma once

#include <optional>
#include <string>

#include "models/database/rows/statement_context.h"
#include "models/database/sql/statement.h"

namespace logquake::database {

/// Where the statement changes a view, makes of it the one that changes the view's table, and returns
/// the view's full name.
SqlResult<std::optional<std::string>> aim_at_table(const StatementContext& session,
                                                   Statement& statement);

/// The error as it is told to somebody who knows only that view.
SqlError seen_through(const std::string& view, SqlError error);

}  // namespace logquake::database
