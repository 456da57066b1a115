#include "models/database/execution/change_statements.h"

#include "models/database/execution/returning.h"
#include "models/database/rows/assignments.h"
#include "models/database/rows/row_reader.h"
#include "models/database/rows/row_writer.h"
#include "sim/base/contains.h"

namespace logquake::database {
namespace {

/// Locks the rows that a statement is about, and changes each as it is found; or all afterwards,
/// where an order is asked for or a change could come into the search's way.
SqlStatus change_each(StatementContext& session, Table& table, const RowFilter& filter,
                      bool is_update, bool moves_rows,
                      const std::function<SqlStatus(FoundRow)>& change) {
  RowReader reader(session, table, filter);
  if (filter.order_by.empty() && !moves_rows && !has_subquery(filter.where))
    return reader.visit_locked(LockMode::exclusive, is_update, change);
  FoundRows rows;
  auto status = reader.visit_locked(LockMode::exclusive, is_update, [&rows](FoundRow row) {
    rows.push_back(std::move(row));
    return SqlStatus();
  });
  if (status.ok()) status = sort_and_limit(session, rows, filter);
  for (std::size_t i = 0; status.ok() && i < rows.size(); ++i) status = change(std::move(rows[i]));
  return status;
}

bool assigns_primary_key(const TableSchema& schema, const std::vector<Assignment>& assignments) {
  const Index* primary = schema.primary_key();
  return primary != nullptr && std::ranges::any_of(assignments, [primary](const Assignment& each) {
           return contains(primary->columns, each.index);
         });
}

}  // namespace

SqlResult<ResultSet> update_rows(StatementContext& session, Update update) {
  if (auto status = session.transaction.may_write(); !status.ok()) return status.error();
  return session.run_on(update.table, [&](Table& table) -> SqlResult<ResultSet> {
    const BindScope names = session.scope(&table, update.alias);
    if (auto status = bind_assignments(update.assignments, names); !status.ok())
      return status.error();
    if (auto status = bind_filter(update.filter, names); !status.ok()) return status.error();
    RowWriter writer(session);
    ResultSet result;
    const auto change = [&](const FoundRow& row) -> SqlStatus {
      ++result.matched_rows;
      const Row before = table.widened(*row.stored);
      auto after = assigned(session, table, update.assignments, before, nullptr,
                            static_cast<std::size_t>(result.matched_rows));
      if (!after) return after.error();
      if (*after == before) return {};
      ++result.affected_rows;
      return writer.change(table, row.key, before, std::move(*after));
    };
    const bool moves = assigns_primary_key(table.schema(), update.assignments);
    if (auto status = change_each(session, table, update.filter, true, moves, change); !status.ok())
      return status.error();
    return result;
  });
}

SqlResult<ResultSet> delete_rows(StatementContext& session, Delete remove) {
  if (auto status = session.transaction.may_write(); !status.ok()) return status.error();
  return session.run_on(remove.table, [&](Table& table) -> SqlResult<ResultSet> {
    if (auto status = bind_filter(remove.filter, session.scope(&table)); !status.ok())
      return status.error();
    RowWriter writer(session);
    ResultSet result;
    if (auto status = bind_returning(session, table, remove.returning, result); !status.ok())
      return status.error();
    const auto change = [&](const FoundRow& row) -> SqlStatus {
      const Record* record = table.find(row.key);
      const std::shared_ptr<const Row> stored = record == nullptr ? nullptr : record->newest();
      if (stored == nullptr) return {};  // went with its parent
      ++result.affected_rows;
      if (auto status = add_returned(session, table, remove.returning, *stored, result);
          !status.ok())
        return status;
      return writer.remove(table, row.key, stored);
    };
    if (auto status = change_each(session, table, remove.filter, false, false, change);
        !status.ok())
      return status.error();
    result.matched_rows = result.affected_rows;
    return result;
  });
}

}  // namespace logquake::database
