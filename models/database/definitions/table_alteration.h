// ALTER TABLE.
#pragma once

#include <cstdint>

#include "models/database/rows/statement_context.h"
#include "models/database/sql/statement.h"

namespace logquake::database {

/// A column at the end is added at once; for everything else a new table takes the old one's place.
/// Gives the number of rows that the real server copies. Errors: those of the table's new
/// definition, and of rows that do not fit it. Source: C-DB-25, 80, 87.
SqlResult<std::int64_t> alter_table(StatementContext& session, const AlterTable& alter);

}  // namespace logquake::database
