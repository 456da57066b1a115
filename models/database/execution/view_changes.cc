#include "models/database/execution/view_changes.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "models/database/queries/view_statements.h"
#include "models/database/sql/parser.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

/// One view between a statement and its table.
class ViewPassage {
 public:
  ViewPassage(const StatementContext& session, const View& view)
      : session_(session),
        view_(view),
        select_(std::get<Select>(parse_statement(view.query).value())) {}

  SqlStatus pass(Insert& insert) {
    const SqlError refusal = SqlError::of(
        SqlErrorCode::not_insertable,
        format("The target table {} of the INSERT is not insertable-into", view_.schema.name));
    if (auto opened = open(refusal); !opened) return opened;
    const bool is_all_defaults = insert.rows.size() == 1 && insert.rows.front().empty();
    if (insert.columns.empty() && !is_all_defaults) {
      for (const Column& column : view_.schema.columns) insert.columns.push_back(column.name);
      insert.has_column_list = true;
    }
    for (std::string& name : insert.columns) {
      const auto named = rename(name, "INSERT INTO");
      if (!named) return named.is(SqlErrorCode::column_not_updatable) ? refusal : named.error();
    }
    insert.table = table_;
    return assign(insert.on_duplicate, "UPDATE");
  }

  SqlStatus pass(Update& update) {
    if (auto opened = open(not_updatable("UPDATE")); !opened) return opened;
    if (auto narrowed = narrow(update.filter); !narrowed) return narrowed;
    update.table = table_;
    update.alias.clear();
    return assign(update.assignments, "SET");
  }

  SqlStatus pass(Delete& remove) {
    if (auto opened = open(not_updatable("DELETE")); !opened) return opened;
    remove.table = table_;
    return narrow(remove.filter);
  }

 private:
  SqlError not_updatable(std::string_view verb) const {
    return SqlError::of(
        SqlErrorCode::not_updatable,
        format("The target table {} of the {} is not updatable", view_.schema.name, verb));
  }

  /// Finds the table, and what each column of the view is there.
  SqlStatus open(const SqlError& refusal) {
    const bool is_joined = select_.from.size() > 1;
    if (select_.distinct || !select_.aggregates.empty() || !select_.group_by.empty() ||
        !select_.having.empty() || select_.filter.limit || (!select_.table && !is_joined))
      return refusal;
    if (is_joined) return not_modelled("changes through a view of several tables");
    table_ = *select_.table;
    if (table_.database.empty()) table_.database = view_.default_database;
    const Table* table = session_.engine.find(table_.database, table_.table);
    const View* inner = session_.engine.find_view(table_.database, table_.table);
    if (table == nullptr && inner == nullptr) return invalid_view(view_);
    const auto& below = (table != nullptr ? table->schema() : inner->schema).columns;
    // A star means the columns that were there when the view was made.
    const std::size_t starred = view_.schema.columns.size() + 1 - select_.items.size();
    for (const SelectItem& item : select_.items) {
      if (!item.is_star) columns_.push_back(unqualified(item.expression));
      for (std::size_t at = 0; item.is_star && at < std::min(starred, below.size()); ++at)
        columns_.push_back({{{.op = Op::column, .name = below[at].name}}, below[at].name});
    }
    if (columns_.size() != view_.schema.columns.size()) return invalid_view(view_);
    return {};
  }

  static Expression unqualified(Expression expression) {
    for (ExpressionNode& node : expression.nodes) node.qualifier.clear();
    return expression;
  }

  SqlResult<const Expression*> find(const std::string& name, std::string_view place) const {
    if (const auto at = view_.schema.find_column(name)) return &columns_[*at];
    return SqlError::of(SqlErrorCode::unknown_column,
                        format("Unknown column '{}' in '{}'", name, place));
  }

  SqlStatus rename(std::string& name, std::string_view place) const {
    const auto column = find(name, place);
    if (!column) return column.error();
    if (!(*column)->is_column())
      return SqlError::of(SqlErrorCode::column_not_updatable,
                          format("Column '{}' is not updatable", name));
    name = (*column)->nodes.front().name;
    return {};
  }

  SqlStatus rewrite(Expression& expression, std::string_view place) const {
    if (has_subquery(expression)) return not_modelled("a subquery in a change through a view");
    std::vector<ExpressionNode> nodes;
    for (ExpressionNode& node : expression.nodes) {
      if (node.op == Op::column) {
        const auto column = find(node.name, place);
        if (!column) return column.error();
        nodes.insert(nodes.end(), (*column)->nodes.begin(), (*column)->nodes.end());
        continue;
      }
      if (node.op == Op::inserted) {
        if (auto named = rename(node.name, place); !named) return named;
      }
      nodes.push_back(std::move(node));
    }
    expression.nodes = std::move(nodes);
    return {};
  }

  SqlStatus assign(std::vector<Assignment>& assignments, std::string_view place) const {
    for (Assignment& assignment : assignments) {
      assignment.qualifier.clear();
      if (auto named = rename(assignment.column, place); !named) return named;
      if (auto rewritten = rewrite(assignment.value, place); !rewritten) return rewritten;
    }
    return {};
  }

  SqlStatus narrow(RowFilter& filter) const {
    if (auto rewritten = rewrite(filter.where, "WHERE"); !rewritten) return rewritten;
    for (OrderItem& item : filter.order_by) {
      if (auto rewritten = rewrite(item.key, "ORDER BY"); !rewritten) return rewritten;
    }
    const Expression& own = select_.filter.where;
    if (has_subquery(own)) return not_modelled("a subquery in a change through a view");
    if (!own.empty()) add_conjunct(filter.where, unqualified(own));
    return {};
  }

  const StatementContext& session_;
  const View& view_;
  Select select_;
  TableName table_;
  std::vector<Expression> columns_;  // of the view, in its order
};

template <class Change>
SqlResult<std::optional<std::string>> aim_through_views(const StatementContext& session,
                                                        Change& change) {
  std::optional<std::string> outermost;
  for (int depth = 0; depth <= deepest_query; ++depth) {
    const auto& [database, name] = change.table;
    const View* view =
        session.engine.find_view(database.empty() ? session.view.database : database, name);
    if (view == nullptr) break;
    if constexpr (requires { change.returning; }) {
      if (!change.returning.empty()) return not_modelled("RETURNING in a change through a view");
    }
    if (!outermost) outermost = view->schema.full_name();
    if (auto passed = ViewPassage(session, *view).pass(change); !passed) return passed.error();
  }
  return outermost;
}

}  // namespace

SqlResult<std::optional<std::string>> aim_at_table(const StatementContext& session,
                                                   Statement& statement) {
  if (auto* insert = std::get_if<Insert>(&statement)) return aim_through_views(session, *insert);
  if (auto* update = std::get_if<Update>(&statement); update != nullptr && update->from.empty())
    return aim_through_views(session, *update);
  if (auto* remove = std::get_if<Delete>(&statement); remove != nullptr && remove->from.empty())
    return aim_through_views(session, *remove);
  return std::optional<std::string>();
}

SqlError seen_through(const std::string& view, SqlError error) {
  if (error.code != SqlErrorCode::no_default) return error;
  return SqlError::of(
      SqlErrorCode::no_default_under_view,
      format("Field of view '{}' underlying table doesn't have a default value", view));
}

}  // namespace logquake::database
