// UPDATE and DELETE of tables that are joined with others. All rows that take part are locked.
#pragma once

#include "models/database/rows/statement_context.h"

namespace logquake::database {

/// A row that has several partners is changed by the first. Errors: 1288, and those of a query and
/// of an UPDATE.
SqlResult<ResultSet> update_joined_rows(StatementContext& session, Update update);
/// Errors: 1109, 1288, and those of a query and of a DELETE.
SqlResult<ResultSet> delete_joined_rows(StatementContext& session, Delete remove);

}  // namespace logquake::database
