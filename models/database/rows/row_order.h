// The order of ORDER BY and GROUP BY, in which rows that DISTINCT takes for one are equal.
#pragma once

#include <vector>

#include "models/database/sql/query.h"
#include "models/database/wire/result_set.h"

namespace logquake::database {

/// Of rows of keys, one for each of the items; without items all ascending.
struct RowOrder {
  const std::vector<OrderItem>* items = nullptr;
  bool operator()(const Row& one, const Row& other) const;
};

/// What a value is sorted by: of ENUM and SET their places in the type's list.
Value sort_key(Value value, const ColumnType& type);
/// That of each bound item.
SqlResult<Row> sort_keys(const std::vector<OrderItem>& items, const EvaluationContext& names);

/// Items for a RowOrder of whole rows that respects the collations of the columns.
std::vector<OrderItem> order_by_all(const std::vector<ResultColumn>& columns);

}  // namespace logquake::database
