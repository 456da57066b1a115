#include "models/database/execution/returning.h"

#include <utility>

#include "models/database/queries/joined_tables.h"
#include "models/database/rows/column_values.h"
#include "models/database/values/common_type.h"

namespace logquake::database {

SqlStatus bind_returning(StatementContext& session, const Table& table,
                         std::vector<SelectItem>& items, ResultSet& result) {
  if (items.empty()) return {};
  JoinedTables names(session, session.scope(nullptr));
  if (auto status = names.join({.table = {table.schema().database, table.schema().name}});
      !status.ok())
    return status;
  for (SelectItem& item : std::exchange(items, {})) {
    if (item.is_star) {
      const auto places = names.columns_of(item.qualifier);
      if (!places) return places.error();
      for (const std::size_t place : *places) {
        items.push_back({.expression = {.nodes = {{.op = Op::column, .index = place}}}});
        result.columns.push_back(names.column(place));
      }
      continue;
    }
    if (auto status = bind(item.expression, names.names(), "RETURNING"); !status.ok())
      return status;
    const ExpressionType type = type_of(item.expression, &table.schema(), {});
    result.columns.push_back(
        item.expression.is_column()
            ? names.column(item.expression.nodes.front().index)
            : ResultColumn{.type = type.type, .is_nullable = type.is_nullable});
    result.columns.back().label = item.label;
    items.push_back(std::move(item));
  }
  return {};
}

SqlStatus add_returned(StatementContext& session, const Table& table,
                       const std::vector<SelectItem>& items, const Row& stored, ResultSet& result) {
  if (items.empty()) return {};
  const Row row = shown(session, table, stored);
  Row& values = result.rows.emplace_back();
  for (const SelectItem& item : items) {
    auto value = evaluate(item.expression, session.evaluation(&row));
    if (!value) return value.error();
    values.push_back(as_type(std::move(*value), result.columns[values.size()].type));
  }
  return session.budget.hold(values);
}

}  // namespace logquake::database
