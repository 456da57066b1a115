// What COUNT, SUM and their like make of a group's rows.
#pragma once

#include <vector>

#include "models/database/rows/statement_context.h"

namespace logquake::database {

/// Errors: those of the bound argument.
SqlResult<Value> aggregated(const StatementContext& session, const Aggregate& aggregate,
                            const std::vector<Row>& rows);

}  // namespace logquake::database
