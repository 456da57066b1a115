// What columns keep of the values that statements give them, and what statements see of it.
#pragma once

#include <cstdint>
#include <string>

#include "models/database/rows/statement_context.h"
#include "models/database/storage/table.h"
#include "models/database/values/conversion.h"

namespace logquake::database {

/// A stored row at the table's present width, in the session's zone.
Row shown(const StatementContext& session, const Table& table, const Row& stored);

/// Where a value is stored, as the session's settings have it.
StorePlace store_place(const StatementContext& session, const Table& table, std::size_t row_number);

/// stored_value(), or the nearest one with a warning where the place forgives.
SqlResult<Value> fitted(StatementContext& session, const Value& value, const Column& column,
                        const StorePlace& where);
/// What is stored of a bound expression: fitted, and no x/0 under strict mode (C-DB-41).
SqlResult<Value> evaluated(StatementContext& session, const Expression& expression,
                           EvaluationContext names, const Column& column, const StorePlace& where);

/// The default of a column that has no expression there.
Value default_of(const StatementContext& session, const Column& column);
/// The default of one that has; `row` has the values so far.
SqlResult<Value> computed_default(StatementContext& session, const Column& column,
                                  const TableSchema& schema, const Row& row,
                                  const StorePlace& where);

/// Whether the table's conditions and defaults make sense. Errors: 1054, 1067.
SqlStatus check_conditions(const StatementContext& session, const TableSchema& schema);
/// Errors: 4025 for a CHECK that is false.
SqlStatus check_row(const StatementContext& session, const TableSchema& schema, const Row& row);

/// For a value that a statement gives to a generated column. Errors: 1906 in strict mode.
SqlStatus ignore_generated(StatementContext& session, const Value& value, const Column& column,
                           const StorePlace& where);

/// Computes the generated columns of a stored row from its other values.
SqlStatus regenerate(StatementContext& session, const Table& table, const StorePlace& where,
                     Row& row);

}  // namespace logquake::database
