#include "models/database/rows/assignments.h"

#include "models/database/rows/column_values.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

SqlResult<Value> assigned_default(StatementContext& session, const Column& column,
                                  const TableSchema& schema, const Row& visible,
                                  const StorePlace& where) {
  const ColumnDefault::Kind kind = column.default_value.kind;
  if (kind == ColumnDefault::Kind::none && !column.is_nullable) {
    return SqlError::of(SqlErrorCode::no_default,
                        format("Field '{}' doesn't have a default value", column.name));
  }
  if (kind == ColumnDefault::Kind::expression)
    return computed_default(session, column, schema, visible, where);
  return default_of(session, column);
}

}  // namespace

SqlStatus bind_assignments(std::vector<Assignment>& assignments, const BindScope& names) {
  for (Assignment& assignment : assignments) {
    const auto column = names_table(assignment.qualifier, names)
                            ? names.schema->find_column(assignment.column)
                            : std::nullopt;
    if (!column) {
      return SqlError::of(SqlErrorCode::unknown_column,
                          format("Unknown column '{}{}{}' in 'SET'", assignment.qualifier,
                                 assignment.qualifier.empty() ? "" : ".", assignment.column));
    }
    assignment.index = *column;
    if (auto status = bind(assignment.value, names, "SET"); !status.ok()) return status;
  }
  return {};
}

SqlResult<Row> assigned(StatementContext& session, const Table& table,
                        const std::vector<Assignment>& assignments, const Row& before,
                        const Row* inserted, std::size_t row_number) {
  const TableSchema& schema = table.schema();
  const StorePlace where = store_place(session, table, row_number);
  Row stored = before;
  Row visible = shown(session, table, before);  // later assignments see what earlier ones did
  std::vector<bool> is_set(schema.columns.size(), false);
  for (const Assignment& assignment : assignments) {
    const Column& column = schema.columns[assignment.index];
    EvaluationContext names = session.evaluation(&visible);
    names.inserted = inserted;
    auto value = assignment.value.empty()
                     ? assigned_default(session, column, schema, visible, where)
                     : evaluated(session, assignment.value, names, column, where);
    if (!value) return value.error();
    if (column.is_generated() && !assignment.value.empty()) {
      if (auto status = ignore_generated(session, *value, column, where); !status.ok())
        return status.error();
      continue;
    }
    if (value->is_null() && !column.is_nullable) {
      const SqlError error = SqlError::of(SqlErrorCode::cannot_be_null,
                                          format("Column '{}' cannot be null", column.name));
      if (!where.forgives) return error;
      session.warn("Warning", error.code, error.message);
      *value = implicit_default(column.type);
    }
    visible[assignment.index] = shown_value(*value, column.type, session.view.zone_offset_seconds);
    stored[assignment.index] = std::move(*value);
    is_set[assignment.index] = true;
  }
  if (stored == before) return stored;  // no change: ON UPDATE does not fire (C-DB-33, 56)
  for (std::size_t i = 0; i < schema.columns.size(); ++i) {
    if (!schema.columns[i].on_update_current_timestamp || is_set[i]) continue;
    Column stamp = schema.columns[i];
    stamp.default_value.kind = ColumnDefault::Kind::current_timestamp;
    stored[i] = default_of(session, stamp);
  }
  if (auto status = regenerate(session, table, where, stored); !status.ok()) return status.error();
  if (auto status = check_row(session, schema, stored); !status.ok()) return status.error();
  return stored;
}

}  // namespace logquake::database
