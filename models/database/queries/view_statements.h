// CREATE VIEW and DROP VIEW, as parts of a definition.
#pragma once

#include "models/database/rows/statement_context.h"

namespace logquake::database {

/// Errors: 1049, 1050, 1060, 1347, 1353, and those of the query's names.
SqlStatus create_view(StatementContext& session, const CreateView& create);
/// Those that are there go in any case. Errors: 4092.
SqlStatus drop_views(StatementContext& session, const DropView& drop);

/// Of a view whose tables or columns are gone.
SqlError invalid_view(const View& view);

}  // namespace logquake::database
