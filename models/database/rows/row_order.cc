#include "models/database/rows/row_order.h"

#include <utility>

#include "models/database/values/member_list.h"

namespace logquake::database {

bool RowOrder::operator()(const Row& one, const Row& other) const {
  for (std::size_t at = 0; at < one.size(); ++at) {
    const int sign =
        items != nullptr && (*items)[at].type.is_case_sensitive
            ? order_of(with_binary_collation(one[at]), with_binary_collation(other[at]))
            : order_of(one[at], other[at]);
    if (sign != 0) return items != nullptr && (*items)[at].descending ? sign > 0 : sign < 0;
  }
  return false;
}

Value sort_key(Value value, const ColumnType& type) {
  if (type.is_case_sensitive && !is_listed(type.kind))
    return with_binary_collation(std::move(value));
  if (!is_listed(type.kind) || value.is_null()) return value;
  return Value(number_of_members(to_string(value), type));
}

SqlResult<Row> sort_keys(const std::vector<OrderItem>& items, const EvaluationContext& names) {
  Row keys;
  keys.reserve(items.size());
  for (const OrderItem& item : items) {
    auto value = evaluate(item.key, names);
    if (!value) return value.error();
    if (item.key.nodes.back().is_case_sensitive) *value = with_binary_collation(std::move(*value));
    keys.push_back(sort_key(std::move(*value), item.type));
  }
  return keys;
}

std::vector<OrderItem> order_by_all(const std::vector<ResultColumn>& columns) {
  std::vector<OrderItem> items;
  for (const ResultColumn& column : columns) items.push_back({.type = column.type});
  return items;
}

}  // namespace logquake::database
