// RETURNING of INSERT, REPLACE and DELETE.
#pragma once

#include <vector>

#include "models/database/rows/statement_context.h"

namespace logquake::database {

/// Binds the items, expands their stars and gives the result its columns. Errors: 1051, 1054.
SqlStatus bind_returning(StatementContext& session, const Table& table,
                         std::vector<SelectItem>& items, ResultSet& result);
/// Adds the values of the bound items for a stored row; nothing without items.
SqlStatus add_returned(StatementContext& session, const Table& table,
                       const std::vector<SelectItem>& items, const Row& stored, ResultSet& result);

}  // namespace logquake::database
