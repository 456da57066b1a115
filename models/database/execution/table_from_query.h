// CREATE TABLE … SELECT.
#pragma once

#include "models/database/rows/statement_context.h"

namespace logquake::database {

/// Asks the query, makes the table and inserts the rows, each step a transaction of its own; where
/// the last fails the table goes again. Errors: those of the three.
SqlResult<ResultSet> create_table_from_query(StatementContext& session, const CreateTable& create);

}  // namespace logquake::database
