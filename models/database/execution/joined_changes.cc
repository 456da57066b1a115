#include "models/database/execution/joined_changes.h"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include "models/database/queries/joined_tables.h"
#include "models/database/rows/assignments.h"
#include "models/database/rows/row_writer.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

using Member = JoinedTables::Member;

/// One such statement: first all its rows are found, then each table's are changed.
class JoinedChange {
 public:
  JoinedChange(StatementContext& session, std::string_view verb)
      : session_(session), verb_(verb), tables_(session, session.scope(nullptr), true) {}
  JoinedTables& tables() { return tables_; }

  SqlStatus open(std::vector<FromItem> from) {
    for (FromItem& item : from) {
      if (auto status = tables_.join(std::move(item)); !status.ok()) return status;
    }
    return {};
  }

  SqlStatus find(Expression where) {
    if (auto status = tables_.keep_where(std::move(where)); !status.ok()) return status;
    if (auto status = tables_.load(SelectLock::update, std::nullopt); !status.ok()) return status;
    auto rows = tables_.rows(nullptr);
    if (!rows) return rows.error();
    rows_ = std::move(*rows);
    return {};
  }

  /// Once for each row of the member that takes part and is still there.
  using Change = std::function<SqlStatus(const Row& joined, const std::string& key,
                                         const std::shared_ptr<const Row>& stored)>;
  SqlStatus for_each_row(const Member& member, const Change& change) const {
    if (member.table == nullptr) {
      if (session_.engine.find_view(member.owner.database, member.owner.table) != nullptr)
        return not_modelled("this statement on a view");
      return SqlError::of(
          SqlErrorCode::not_updatable,
          format("The target table {} of the {} is not updatable", member.owner.table, verb_));
    }
    std::set<std::string> done;
    for (const Row& row : rows_) {
      const auto* key = row[member.end - 1].as<Binary>();
      if (key == nullptr || !done.insert(key->bytes).second) continue;
      const Record* record = member.table->find(key->bytes);
      const std::shared_ptr<const Row> stored = record == nullptr ? nullptr : record->newest();
      if (stored == nullptr) continue;
      if (auto status = change(row, key->bytes, stored); !status.ok()) return status;
    }
    return {};
  }

 private:
  StatementContext& session_;
  std::string_view verb_;
  JoinedTables tables_;
  std::vector<Row> rows_;
};

/// Their indexes are those of the joined row.
SqlStatus bind_joined(std::vector<Assignment>& assignments, const BindScope& names) {
  for (Assignment& assignment : assignments) {
    Expression column{
        .nodes = {
            {.op = Op::column, .name = assignment.column, .qualifier = assignment.qualifier}}};
    if (auto status = bind(column, names, "SET"); !status.ok()) return status;
    assignment.index = column.nodes[0].index;
    if (auto status = bind(assignment.value, names, "SET"); !status.ok()) return status;
  }
  return {};
}

SqlStatus update_member(StatementContext& session, const JoinedChange& change, const Member& member,
                        std::vector<Assignment> assignments, ResultSet& result) {
  std::erase_if(assignments, [&member](const Assignment& each) {
    return each.index < member.first || each.index >= member.end;
  });
  if (assignments.empty()) return {};
  RowWriter writer(session);
  return change.for_each_row(
      member, [&](const Row& joined, const std::string& key, const auto& stored) -> SqlStatus {
        std::vector<Assignment> made;
        for (const Assignment& assignment : assignments) {
          made.push_back({.column = assignment.column, .index = assignment.index - member.first});
          if (assignment.value.empty()) continue;  // DEFAULT
          auto value = evaluate(assignment.value, session.evaluation(&joined));
          if (!value) return value.error();
          made.back().value = Expression::of(std::move(*value));
        }
        const Row before = member.table->widened(*stored);
        auto after = assigned(session, *member.table, made, before, nullptr,
                              static_cast<std::size_t>(++result.matched_rows));
        if (!after) return after.error();
        if (*after == before) return {};
        ++result.affected_rows;
        return writer.change(*member.table, key, before, std::move(*after));
      });
}

}  // namespace

SqlResult<ResultSet> update_joined_rows(StatementContext& session, Update update) {
  if (auto status = session.transaction.may_write(); !status.ok()) return status.error();
  return session.transaction.run([&]() -> SqlResult<ResultSet> {
    JoinedChange change(session, "UPDATE");
    if (auto status = change.open(std::move(update.from)); !status.ok()) return status.error();
    if (auto status = bind_joined(update.assignments, change.tables().names()); !status.ok())
      return status.error();
    if (auto status = change.find(std::move(update.filter.where)); !status.ok())
      return status.error();
    ResultSet result;
    for (const Member& member : change.tables().members()) {
      if (auto status = update_member(session, change, member, update.assignments, result);
          !status.ok())
        return status.error();
    }
    return result;
  });
}

SqlResult<ResultSet> delete_joined_rows(StatementContext& session, Delete remove) {
  if (auto status = session.transaction.may_write(); !status.ok()) return status.error();
  return session.transaction.run([&]() -> SqlResult<ResultSet> {
    JoinedChange change(session, "DELETE");
    if (auto status = change.open(std::move(remove.from)); !status.ok()) return status.error();
    if (auto status = change.find(std::move(remove.filter.where)); !status.ok())
      return status.error();
    const auto members = change.tables().members();
    RowWriter writer(session);
    ResultSet result;
    for (const auto& [database, table] : remove.targets) {
      const auto name = database.empty() ? table : database + "." + table;
      const auto member = std::ranges::find_if(
          members, [&name](const Member& each) { return each.owner.is_named(name); });
      if (member == members.end())
        return SqlError::of(SqlErrorCode::unknown_table_in,
                            format("Unknown table '{}' in MULTI DELETE", table));
      const auto removed =
          change.for_each_row(*member, [&](const Row&, const std::string& key, const auto& stored) {
            result.matched_rows = ++result.affected_rows;
            return writer.remove(*member->table, key, stored);
          });
      if (!removed.ok()) return removed.error();
    }
    return result;
  });
}

}  // namespace logquake::database
