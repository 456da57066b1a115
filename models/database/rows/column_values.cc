#include "models/database/rows/column_values.h"

#include <chrono>

#include "models/database/sql/parser.h"
#include "models/database/values/character_sets.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

/// The value of an expression that a table keeps as text.
SqlResult<Value> value_of_text(const StatementContext& session, const std::string& text,
                               const TableSchema& schema, const Row& row) {
  auto expression = parse_expression(text);
  if (!expression) return expression.error();
  const BindScope names{.schema = &schema, .alias = {}, .session = &session.view};
  if (auto status = bind(*expression, names, "CHECK"); !status.ok()) return status.error();
  return evaluate(*expression, session.evaluation(&row));
}

}  // namespace

Row shown(const StatementContext& session, const Table& table, const Row& stored) {
  Row row = table.widened(stored);
  const std::int64_t offset = session.view.zone_offset_seconds;
  if (offset == 0) return row;
  for (std::size_t i = 0; i < row.size(); ++i)
    row[i] = shown_value(row[i], table.schema().columns[i].type, offset);
  return row;
}

StorePlace store_place(const StatementContext& session, const Table& table,
                       std::size_t row_number) {
  return {.database = table.schema().database,
          .table = table.schema().name,
          .row_number = row_number,
          .zone_offset_seconds = session.view.zone_offset_seconds,
          .character_set = character_set_of(table.schema().collation),
          .forgives = !session.mode.is_strict(),
          .refuses_zero_dates = session.mode.refuses_zero_date()};
}

SqlResult<Value> fitted(StatementContext& session, const Value& value, const Column& column,
                        const StorePlace& where) {
  if (auto status = session.budget.store(value); !status.ok()) return status.error();
  if (!where.forgives) return stored_value(value, column, where);
  NearestValue nearest = nearest_value(value, column, where);
  if (nearest.warning)
    session.warn(nearest.warning->level, nearest.warning->code,
                 std::move(nearest.warning->message));
  return std::move(nearest.value);
}

SqlResult<Value> evaluated(StatementContext& session, const Expression& expression,
                           EvaluationContext names, const Column& column, const StorePlace& where) {
  bool divided_by_zero = false;
  names.divided_by_zero = &divided_by_zero;
  const std::size_t earlier = session.warnings.size();
  const auto value = evaluate(expression, names);
  if (!value) return value.error();
  if (!where.forgives && session.warnings.size() > earlier) {  // strict mode makes an error of it
    const SqlWarning warning = session.warnings[earlier];
    session.warnings.resize(earlier);
    return SqlError::of(warning.code, warning.message);
  }
  if (divided_by_zero && session.mode.reports_division_by_zero()) {
    const SqlError error = SqlError::of(SqlErrorCode::division_by_zero, "Division by 0");
    if (!where.forgives) return error;
    session.warn("Warning", error.code, error.message);
  }
  return fitted(session, *value, column, where);
}

Value default_of(const StatementContext& session, const Column& column) {
  if (column.default_value.kind != ColumnDefault::Kind::current_timestamp)
    return column.default_value.value;
  // Stamps are taken at the statement's start (C-DB-55); TIMESTAMPs are kept in UTC.
  const bool utc = column.type.kind == TypeKind::timestamp;
  const auto microseconds = std::chrono::duration_cast<std::chrono::microseconds>(
                                session.view.statement_start.time_since_epoch())
                                .count() +
                            (utc ? 0 : session.view.zone_offset_seconds * one_second);
  return Value(DateTime{microseconds, 6}.cut_to(column.type.scale));
}

SqlResult<Value> computed_default(StatementContext& session, const Column& column,
                                  const TableSchema& schema, const Row& row,
                                  const StorePlace& where) {
  const auto value = value_of_text(session, column.default_value.text, schema, row);
  if (!value) return value.error();
  return fitted(session, *value, column, where);
}

SqlStatus check_conditions(const StatementContext& session, const TableSchema& schema) {
  const auto check = [&](const std::string& text, std::string_view place) -> SqlStatus {
    auto condition = parse_expression(text);
    if (!condition) return condition.error();
    return bind(*condition, {.schema = &schema, .alias = {}, .session = &session.view}, place);
  };
  for (const Column& column : schema.columns) {
    if (!column.check.empty()) {
      if (auto status = check(column.check, "CHECK"); !status.ok()) return status;
    }
    const Value& fixed = column.default_value.value;
    const bool is_zero_date = (fixed.as<Date>() != nullptr && fixed.as<Date>()->is_zero()) ||
                              (fixed.as<DateTime>() != nullptr && fixed.as<DateTime>()->is_zero());
    if (is_zero_date && session.mode.refuses_zero_date()) {
      return SqlError::of(SqlErrorCode::invalid_default,
                          format("Invalid default value for '{}'", column.name));
    }
    if (column.default_value.kind != ColumnDefault::Kind::expression) continue;
    if (auto status = check(column.default_value.text, "DEFAULT"); !status.ok()) return status;
  }
  for (const Check& each : schema.checks) {
    if (auto status = check(each.condition, "CHECK"); !status.ok()) return status;
  }
  return {};
}

SqlStatus check_row(const StatementContext& session, const TableSchema& schema, const Row& row) {
  if (!session.checks_constraints) return {};
  const auto holds = [&](const std::string& name, const std::string& condition) -> SqlStatus {
    const auto value = value_of_text(session, condition, schema, row);
    if (!value) return value.error();
    if (truth_of(*value).value_or(true)) return {};
    return SqlError::of(SqlErrorCode::constraint_failed,
                        format("CONSTRAINT {} failed for {}.{}", quoted_name(name),
                               quoted_name(schema.database), quoted_name(schema.name)));
  };
  for (const Column& column : schema.columns) {
    if (column.check.empty()) continue;
    if (auto status = holds(schema.name + "." + column.name, column.check); !status.ok())
      return status;
  }
  for (const Check& check : schema.checks) {
    if (auto status = holds(check.name, check.condition); !status.ok()) return status;
  }
  return {};
}

SqlStatus ignore_generated(StatementContext& session, const Value& value, const Column& column,
                           const StorePlace& where) {
  if (value.is_null()) return {};
  const SqlError error = SqlError::of(
      SqlErrorCode::generated_value_given,
      format("The value specified for generated column '{}' in table '{}' has been ignored",
             column.name, where.table));
  if (!where.forgives) return error;
  session.warn("Warning", error.code, error.message);
  return {};
}

SqlStatus regenerate(StatementContext& session, const Table& table, const StorePlace& where,
                     Row& row) {
  const TableSchema& schema = table.schema();
  for (std::size_t at = 0; at < row.size(); ++at) {
    const Column& column = schema.columns[at];
    if (!column.is_generated()) continue;
    auto value = computed_default(session, column, schema, shown(session, table, row), where);
    if (!value) return value.error();
    if (value->is_null() && !column.is_nullable)
      return SqlError::of(SqlErrorCode::cannot_be_null,
                          format("Column '{}' cannot be null", column.name));
    row[at] = std::move(*value);
  }
  return {};
}

}  // namespace logquake::database
