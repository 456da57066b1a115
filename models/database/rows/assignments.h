// column = value, of UPDATE and of ON DUPLICATE KEY UPDATE.
#pragma once

#include <cstddef>
#include <vector>

#include "models/database/rows/statement_context.h"
#include "models/database/sql/statement.h"
#include "models/database/storage/table.h"

namespace logquake::database {

/// Errors: 1054 and those of functions.
SqlStatus bind_assignments(std::vector<Assignment>& assignments, const BindScope& names);

/// The row with the assignments made, as it would be stored; the same where nothing changes.
/// `inserted` is what VALUES() means, or null. Errors: 1048, 1364, 4025 and those of the values.
SqlResult<Row> assigned(StatementContext& session, const Table& table,
                        const std::vector<Assignment>& assignments, const Row& before,
                        const Row* inserted, std::size_t row_number);

}  // namespace logquake::database
