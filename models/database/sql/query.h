// Queries as the parser understands them. Source: C-DB-81.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/database/sql/expression.h"

namespace logquake::database {

/// How deep queries may stand in each other, views included. Chosen: each level takes room on a
/// task's stack; MariaDB has 63.
inline constexpr int deepest_query = 8;

/// "`db`.`table`" or "`table`" of the session's database.
struct TableName {
  std::string database{};  // empty: the session's
  std::string table{};
};

struct OrderItem {
  Expression key{};
  bool descending = false;
  ColumnType type{};  // of a bound column: ENUM and SET are sorted by their lists
};
struct RowFilter {
  Expression where{};  // empty: all
  std::vector<OrderItem> order_by{};
  std::optional<std::uint64_t> limit{};
  std::uint64_t offset = 0;
  bool skips_locked = false;  // SKIP LOCKED
};

struct SelectItem {
  Expression expression{};
  std::string label{};  // the alias, or the text
  bool is_star = false;
  std::string qualifier{};  // of `t.*`
};

/// One of several queries whose rows are put together; of the first only `select` counts.
struct SetPart {
  enum class Kind : std::uint8_t { unite, except, intersect };
  std::shared_ptr<const Select> select{};
  Kind kind = Kind::unite;
  bool keeps_repeats = false;  // ALL
};

/// A table behind FROM, and how it is joined to all that stand before it.
struct FromItem {
  enum class Join : std::uint8_t { inner, left, right };
  TableName table{};
  std::vector<SetPart> parts{};  // in the place of a table
  std::string alias{};           // of parts empty where they are a UNION by itself
  Join join = Join::inner;
  Expression on{};
  std::vector<std::string> common{};  // USING
  bool is_natural = false;
};

enum class SelectLock : std::uint8_t { none, share, update };
/// A UNION is one that selects all of its parts.
struct Select {
  std::vector<SelectItem> items{};
  std::optional<TableName> table{};  // where FROM has one table and nothing else
  std::string alias{};
  bool distinct = false;
  RowFilter filter{};
  std::vector<Aggregate> aggregates{};
  SelectLock lock = SelectLock::none;
  std::vector<FromItem> from{};  // where it has more, or a query
  std::vector<OrderItem> group_by{};
  Expression having{};
  std::optional<Duration> lock_timeout{};  // NOWAIT, WAIT n
  bool discards_rows = false;              // DO
};

}  // namespace logquake::database
