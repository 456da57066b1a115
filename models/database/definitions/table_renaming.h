// RENAME TABLE, as a part of a definition.
#pragma once

#include "models/database/rows/statement_context.h"

namespace logquake::database {

/// All or none. Blocks until nobody else uses the tables. Errors: 1049, 1050, 1146.
SqlStatus rename_tables(StatementContext& session, const RenameTables& rename);

}  // namespace logquake::database
