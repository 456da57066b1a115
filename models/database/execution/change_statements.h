// UPDATE and DELETE.
#pragma once

#include "models/database/rows/statement_context.h"
#include "models/database/sql/statement.h"

namespace logquake::database {

/// Errors: 1792, and those of the rows and their values. Source: C-DB-32, 33.
SqlResult<ResultSet> update_rows(StatementContext& session, Update update);
SqlResult<ResultSet> delete_rows(StatementContext& session, Delete remove);

}  // namespace logquake::database
