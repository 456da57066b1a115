#include "models/database/queries/aggregates.h"

#include <algorithm>
#include <set>
#include <utility>

#include "models/database/rows/row_order.h"
#include "models/database/values/casts.h"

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
    if (value->is_null() ||
        (aggregate.is_distinct && !seen.insert({sort_key(*value, aggregate.type)}).second))
      continue;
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
  const auto setting =
      session.view.variable ? session.view.variable("group_concat_max_len") : std::nullopt;
  const auto most = static_cast<std::size_t>(
      std::clamp(setting ? number_of(*setting) : 1 << 20, 4.0, static_cast<double>(longest_value)));
  std::string text = to_string(values->front());
  for (std::size_t at = 1; at < values->size() && text.size() <= most; ++at)
    text += aggregate.separator + to_string((*values)[at]);
  if (text.size() > most) {
    text.resize(character_position(text, character_count(text.substr(0, most + 1)) - 1));
    session.view.warn({"Warning", SqlErrorCode{1260}, "A row was cut by GROUP_CONCAT()"});
  }
  return Value(std::move(text));
}

}  // namespace logquake::database
