#include "models/database/queries/aggregates.h"

#include <algorithm>
#include <set>
#include <utility>

#include "models/database/rows/row_order.h"
#include "sim/base/text.h"

namespace logquake::database {
namespace {

/// Those that are not NULL, in the aggregate's own order if it has one.
SqlResult<Row> values_of(const StatementContext& session, const Aggregate& aggregate,
                         const std::vector<Row>& rows) {
  std::vector<OrderItem> order;
  for (const auto& [key, is_descending] : aggregate.order) order.push_back({key, is_descending});
  std::vector<std::pair<Row, Value>> found;
  std::set<Row, RowOrder> seen;
  for (const Row& row : rows) {
    auto value = evaluate(aggregate.argument, session.evaluation(&row));
    if (!value) return value.error();
    if (value->is_null() || (aggregate.is_distinct && !seen.insert({*value}).second)) continue;
    auto keys = sort_keys(order, session.evaluation(&row));
    if (!keys) return keys.error();
    found.emplace_back(std::move(*keys), std::move(*value));
  }
  std::ranges::stable_sort(found, RowOrder{&order}, &std::pair<Row, Value>::first);
  Row values;
  for (auto& [keys, value] : found) values.push_back(std::move(value));
  return values;
}

SqlResult<Value> sum_of(const StatementContext& session, Row values, bool is_average) {
  Expression sum = Expression::of(Value(Decimal()));
  for (Value& value : values) {
    // Whole numbers add up exactly, beyond 64 bits too.
    if (const auto* whole = value.as<std::int64_t>()) value = Value(Decimal::of(*whole));
    if (const auto* whole = value.as<std::uint64_t>()) value = Value(Decimal::of_unsigned(*whole));
    sum.nodes.push_back({.op = Op::literal, .literal = std::move(value)});
    sum.nodes.push_back({.op = Op::add, .arity = 2});
  }
  if (is_average) {
    const auto count = static_cast<std::int64_t>(values.size());
    sum.nodes.push_back({.op = Op::literal, .literal = Value::integer(count)});
    sum.nodes.push_back({.op = Op::divide, .arity = 2});
  }
  return evaluate(sum, session.evaluation());
}

}  // namespace

SqlResult<Value> aggregated(const StatementContext& session, const Aggregate& aggregate,
                            const std::vector<Row>& rows) {
  using Kind = Aggregate::Kind;
  if (aggregate.kind == Kind::count_rows) return Value::integer(std::ssize(rows));
  auto values = values_of(session, aggregate, rows);
  if (!values) return values.error();
  if (aggregate.kind == Kind::count || aggregate.kind == Kind::count_distinct)
    return Value::integer(std::ssize(*values));
  if (values->empty()) return Value::null();
  const auto is_less = [&aggregate](const Value& one, const Value& other) {
    return order_of(sort_key(one, aggregate.type), sort_key(other, aggregate.type)) < 0;
  };
  if (aggregate.kind == Kind::min) return *std::ranges::min_element(*values, is_less);
  if (aggregate.kind == Kind::max) return *std::ranges::max_element(*values, is_less);
  if (aggregate.kind != Kind::group_concat)
    return sum_of(session, std::move(*values), aggregate.kind == Kind::avg);
  std::vector<std::string> texts;
  for (const Value& value : *values) texts.push_back(to_string(value));
  return Value(joined(texts, aggregate.separator));
}

}  // namespace logquake::database
