#include "models/database/queries/query.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "models/database/queries/aggregates.h"
#include "models/database/rows/row_order.h"
#include "models/database/values/common_type.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

bool has_aggregate(const Expression& expression) {
  return std::ranges::count(expression.nodes, Op::aggregate, &ExpressionNode::op) > 0;
}

/// The item that a bare name means by its label, or null. Errors: 1052.
SqlResult<const SelectItem*> item_called(const ExpressionNode& node,
                                         const std::vector<SelectItem>& items,
                                         std::string_view place) {
  const SelectItem* found = nullptr;
  if (node.op != Op::column || !node.qualifier.empty()) return found;
  for (const SelectItem& item : items) {
    if (!same_name(item.label, node.name)) continue;
    if (found == nullptr) {
      found = &item;
    } else if (found->expression.is_column() && item.expression.is_column() &&
               found->expression.nodes[0].index != item.expression.nodes[0].index) {
      return SqlError::of(SqlErrorCode::ambiguous_column,
                          format("Column '{}' in {} is ambiguous", node.name, place));
    }
  }
  return found;
}

/// Binds an expression in which the labels of bound items may stand for them: everywhere, or with
/// `prefers_columns` where no column has that name.
SqlStatus bind_with_labels(Expression& expression, const std::vector<SelectItem>& items,
                           const BindScope& names, std::string_view place, bool prefers_columns) {
  std::map<std::size_t, const SelectItem*> labels;
  for (std::size_t at = 0; at < expression.nodes.size(); ++at) {
    const auto item = item_called(expression.nodes[at], items, place);
    if (!item) return item.error();
    if (*item == nullptr) continue;
    Expression column{.nodes = {expression.nodes[at]}};
    if (prefers_columns && bind(column, names, place).ok()) continue;
    labels[at] = *item;
    expression.nodes[at] = {};
  }
  if (auto status = bind(expression, names, place); !status.ok()) return status;
  for (auto label = labels.rbegin(); label != labels.rend(); ++label) {
    const auto at = expression.nodes.erase(expression.nodes.begin() +
                                           static_cast<std::ptrdiff_t>(label->first));
    const auto& meant = label->second->expression.nodes;
    expression.nodes.insert(at, meant.begin(), meant.end());
  }
  return {};
}

}  // namespace

SqlResult<ResultSet> select_rows(StatementContext& session, Select select) {
  const auto asks = [](const SelectItem& item) { return has_subquery(item.expression); };
  const auto sorts = [](const OrderItem& item) { return has_subquery(item.key); };
  const bool reads = select.table || !select.from.empty() ||
                     std::ranges::any_of(select.items, asks) || has_subquery(select.filter.where) ||
                     has_subquery(select.having) ||
                     std::ranges::any_of(select.filter.order_by, sorts) ||
                     !select.aggregates.empty() || !select.group_by.empty();
  if (!reads) return rows_of_query(session, std::move(select));
  return session.transaction.run([&] {
    auto result = rows_of_query(session, std::move(select));
    if (!result) return result;
    const auto& view = session.transaction.current().view;
    // Reads that lock see the newest rows.
    result->seen_commit = (view ? view->up_to : session.engine.last_commit()).value();
    return result;
  });
}

SqlResult<ResultSet> rows_of_query(StatementContext& session, Select select) {
  const auto query = BoundQuery::bind(session, std::move(select), session.scope(nullptr));
  if (!query) return query.error();
  if (auto status = (*query)->load(); !status.ok()) return status.error();
  session.may_block = !session.is_changing;
  auto rows = (*query)->rows(nullptr);
  session.may_block = false;
  if (!rows) return rows.error();
  ResultSet result{.columns = (*query)->columns(), .rows = std::move(*rows)};
  result.affected_rows = std::ssize(result.rows);
  return result;
}

SqlResult<std::shared_ptr<const Subquery>> prepare_subquery(StatementContext& session,
                                                            const Select& select,
                                                            const BindScope& outer) {
  auto bound = BoundQuery::bind(session, select, outer);
  if (!bound) return bound.error();
  const std::shared_ptr<BoundQuery> query = std::move(*bound);
  if (auto status = query->load(); !status.ok()) return status.error();
  const auto made = std::make_shared<Subquery>();
  for (const ResultColumn& column : query->columns())
    made->columns.push_back({column.type, column.is_nullable});
  made->is_correlated = query->is_correlated();
  made->rows = [&session, query, last = std::optional<SqlResult<std::vector<Row>>>()](
                   const Row* row) mutable -> SqlResult<const std::vector<Row>*> {
    if (!last || query->is_correlated()) {
      const std::uint64_t held = session.budget.held_bytes;
      const bool replaces_rows = last.has_value();
      last = query->rows(row);
      if (replaces_rows) session.budget.held_bytes = held;
    }
    if (!*last) return last->error();
    return &last->value();
  };
  return std::shared_ptr<const Subquery>(made);
}

// ---- names ----

SqlResult<std::unique_ptr<BoundQuery>> BoundQuery::bind(StatementContext& session, Select select,
                                                        const BindScope& outer) {
  if (session.open_queries >= deepest_query)
    return not_modelled(format("queries more than {} deep in each other", deepest_query));
  constexpr std::uint64_t steps_of_binding = 5'000;  // views of views multiply
  if (auto status = session.budget.spend(steps_of_binding); !status.ok()) return status.error();
  auto query = std::make_unique<BoundQuery>(session, std::move(select), outer);
  ++session.open_queries;
  const SqlStatus status = query->bind_all();
  --session.open_queries;
  if (!status.ok()) return status.error();
  if (outer.first_used != nullptr)
    *outer.first_used = std::min(*outer.first_used, query->tables_.first_used());
  return query;
}

SqlStatus BoundQuery::bind_all() {
  if (select_.table) select_.from.push_back({.table = *select_.table, .alias = select_.alias});
  for (FromItem& item : select_.from) {
    if (auto status = tables_.join(std::move(item)); !status.ok()) return status;
  }
  if (auto status = expand_stars(); !status.ok()) return status;
  if (auto status = bind_aggregates(); !status.ok()) return status;
  if (auto status = tables_.keep_where(std::move(select_.filter.where)); !status.ok())
    return status;
  if (auto status = bind_order(select_.group_by, select_.items, true); !status.ok()) return status;
  if (auto status = bind_having(select_.items); !status.ok()) return status;
  if (auto status = bind_order(select_.filter.order_by, select_.items, false); !status.ok())
    return status;
  for (const SelectItem& item : select_.items) columns_.push_back(column_of(item));
  return {};
}

/// Binds the items, too.
SqlStatus BoundQuery::expand_stars() {
  for (SelectItem& item : std::exchange(select_.items, {})) {
    if (!item.is_star) {
      if (auto status = database::bind(item.expression, tables_.names(), "SELECT"); !status.ok())
        return status;
      select_.items.push_back(std::move(item));
      continue;
    }
    const auto places = tables_.columns_of(item.qualifier);
    if (!places) return places.error();
    for (const std::size_t place : *places) {
      SelectItem& each = select_.items.emplace_back();
      each.label = tables_.column(place).label;
      each.expression.nodes.push_back({.op = Op::column, .index = place, .name = each.label});
    }
  }
  return {};
}

SqlStatus BoundQuery::bind_aggregates() {
  const BindScope names = tables_.names();
  for (Aggregate& aggregate : select_.aggregates) {
    if (auto status = database::bind(aggregate.argument, names, "SELECT"); !status.ok())
      return status;
    if (aggregate.argument.is_column())
      aggregate.type = names.schema->columns[aggregate.argument.nodes[0].index].type;
    if (!aggregate.argument.empty())
      aggregate.type.is_case_sensitive = aggregate.argument.nodes.back().is_case_sensitive;
    for (auto& [key, is_descending] : aggregate.order) {
      if (auto status = database::bind(key, names, "ORDER BY"); !status.ok()) return status;
    }
  }
  return {};
}

/// An item of the answer may be named by its label or its number.
SqlStatus BoundQuery::bind_order(std::vector<OrderItem>& order,
                                 const std::vector<SelectItem>& items, bool is_grouping) {
  const std::string_view place = is_grouping ? "GROUP BY" : "ORDER BY";
  const BindScope names = tables_.names();
  for (OrderItem& item : order) {
    const std::string text = item.key.text;
    const auto* number =
        item.key.is_literal() ? item.key.nodes[0].literal.as<std::int64_t>() : nullptr;
    if (number == nullptr) {
      const bool prefers_columns = is_grouping || !item.key.is_column();
      if (auto status = bind_with_labels(item.key, items, names, place, prefers_columns);
          !status.ok())
        return status;
    } else if (*number >= 1 && *number <= std::ssize(items)) {
      item.key = items[static_cast<std::size_t>(*number - 1)].expression;
    } else {
      return SqlError::of(SqlErrorCode::unknown_column,
                          format("Unknown column '{}' in '{}'", *number, place));
    }
    if (is_grouping && has_aggregate(item.key)) {
      return SqlError::of(
          SqlErrorCode::group_field,
          format("Can't group on '{}'", item.key.text == text ? text : item.key.text));
    }
    if (item.key.is_column()) item.type = names.schema->columns[item.key.nodes[0].index].type;
  }
  return {};
}

/// Beside aggregates it knows only the columns that are selected or grouped by.
SqlStatus BoundQuery::bind_having(const std::vector<SelectItem>& items) {
  const auto is_known = [&](const ExpressionNode& node) {
    const auto is_it = [&node](const Expression& each) {
      return each.is_column() && each.nodes[0].index == node.index;
    };
    return tables_.is_outer(node.index) ||
           std::ranges::any_of(items, is_it, &SelectItem::expression) ||
           std::ranges::any_of(select_.group_by, is_it, &OrderItem::key);
  };
  for (const ExpressionNode& node : select_.having.nodes) {
    const auto item = item_called(node, items, "HAVING");
    Expression column{.nodes = {node}};
    if (node.op != Op::column || !item || *item != nullptr) continue;
    if (!database::bind(column, tables_.names(), "HAVING").ok() || is_known(column.nodes[0]))
      continue;
    return SqlError::of(SqlErrorCode::unknown_column,
                        format("Unknown column '{}{}{}' in 'HAVING'", node.qualifier,
                               node.qualifier.empty() ? "" : ".", node.name));
  }
  return bind_with_labels(select_.having, items, tables_.names(), "HAVING", false);
}

ResultColumn BoundQuery::column_of(const SelectItem& item) const {
  if (!item.expression.is_column()) {
    const ExpressionType type = type_of(item.expression, &tables_.schema(), select_.aggregates);
    return {.label = item.label, .type = type.type, .is_nullable = type.is_nullable};
  }
  ResultColumn column = tables_.column(item.expression.nodes[0].index);
  // A stored column is shown as it was typed, one of a view as it was made.
  const ExpressionNode& node = item.expression.nodes[0];
  if (item.label != node.name || !tables_.is_derived(node.index)) column.label = item.label;
  // The one row of a table without rows has nothing to show.
  if (is_grouped() && select_.group_by.empty()) column.is_nullable = true;
  return column;
}

// ---- rows ----

SqlStatus BoundQuery::load() {
  const RowFilter& filter = select_.filter;
  const bool is_polling = filter.skips_locked || select_.lock_timeout;
  const bool takes_first = filter.limit && (filter.order_by.empty() || is_polling) &&
                           !select_.distinct && !is_grouped() && select_.having.empty();
  if (is_polling) tables_.poll(filter);
  Duration& timeout = session_.transaction.row_lock_timeout;
  const Duration usual = std::exchange(timeout, select_.lock_timeout.value_or(timeout));
  auto status = tables_.load(
      select_.lock, takes_first
                        ? std::optional(*filter.limit + std::min(filter.offset, ~*filter.limit))
                        : std::nullopt);
  timeout = usual;
  return status;
}

SqlResult<std::vector<Row>> BoundQuery::rows(const Row* outer) {
  if (select_.filter.limit == 0U) return std::vector<Row>();
  auto found = tables_.rows(outer);
  if (!found) return found;
  std::vector<Candidate> answer;
  if (is_grouped()) {
    if (auto status = add_groups(std::move(*found), outer, answer); !status.ok())
      return status.error();
  } else {
    answer.reserve(found->size());
    for (const Row& row : *found) {
      // Rows beyond the limit must not sleep or take locks.
      if (!select_.distinct && select_.filter.order_by.empty() &&
          answer.size() >= select_.filter.offset &&
          answer.size() - select_.filter.offset == select_.filter.limit)
        break;
      if (auto status = add(row, {}, answer); !status.ok()) return status.error();
    }
  }
  if (select_.distinct) {
    const auto order = order_by_all(columns_);
    std::set<Row, RowOrder> seen(RowOrder{&order});
    std::erase_if(answer,
                  [&seen](const Candidate& each) { return !seen.insert(each.values).second; });
  }
  const RowFilter& filter = select_.filter;
  std::ranges::stable_sort(answer, RowOrder{&filter.order_by}, &Candidate::keys);
  std::vector<Row> rows;
  for (std::size_t at = filter.offset; at < answer.size() && rows.size() != filter.limit; ++at)
    rows.push_back(std::move(answer[at].values));
  return rows;
}

/// In the order of what they are grouped by. Whatever else a group shows is of its first row.
SqlStatus BoundQuery::add_groups(std::vector<Row> rows, const Row* outer,
                                 std::vector<Candidate>& answer) const {
  std::map<Row, std::vector<Row>, RowOrder> groups(RowOrder{&select_.group_by});
  if (select_.group_by.empty()) groups[{}];  // also of no rows
  for (Row& row : rows) {
    auto keys = sort_keys(select_.group_by, session_.evaluation(&row));
    if (!keys) return keys.error();
    groups[std::move(*keys)].push_back(std::move(row));
  }
  for (const auto& [keys, group] : groups) {
    Row aggregates;
    for (const Aggregate& aggregate : select_.aggregates) {
      auto value = aggregated(session_, aggregate, group);
      if (!value) return value.error();
      aggregates.push_back(std::move(*value));
    }
    if (auto status =
            add(group.empty() ? tables_.empty_row(outer) : group.front(), aggregates, answer);
        !status.ok())
      return status;
  }
  return {};
}

SqlStatus BoundQuery::add(const Row& row, const Row& aggregates,
                          std::vector<Candidate>& answer) const {
  EvaluationContext names = session_.evaluation(&row);
  names.aggregates = &aggregates;
  if (!select_.having.empty()) {
    const auto holds = evaluate(select_.having, names);
    if (!holds) return holds.error();
    if (truth_of(*holds) != true) return {};
  }
  Row values;
  values.reserve(columns_.size());
  for (std::size_t at = 0; at < columns_.size(); ++at) {
    const Expression& expression = select_.items[at].expression;
    if (expression.is_column()) {
      values.push_back(row[expression.nodes[0].index]);
      if (auto status = session_.budget.spend(values.back()); !status.ok()) return status;
      continue;
    }
    auto value = evaluate(expression, names);
    if (!value) return value.error();
    values.push_back(as_type(std::move(*value), columns_[at].type));
  }
  auto keys = sort_keys(select_.filter.order_by, names);
  if (!keys) return keys.error();
  answer.push_back({std::move(values), std::move(*keys)});
  return session_.budget.hold(answer.back().values);
}

}  // namespace logquake::database
