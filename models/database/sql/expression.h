// SQL expressions: as they are kept, how they are bound to a table's columns, and what they yield.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/database/values/comparison.h"
#include "models/database/values/schema.h"
#include "models/database/values/sql_error.h"
#include "models/database/values/value.h"
#include "sim/base/time.h"

namespace logquake::database {

enum class Op : std::uint8_t {
  literal,
  column,
  inserted,   // VALUES(column) of ON DUPLICATE KEY UPDATE
  aggregate,  // the result of the statement's aggregate number `index`
  variable,   // @@name
  logical_or,
  logical_xor,
  logical_and,
  logical_not,
  equal,
  null_safe_equal,
  not_equal,
  less,
  less_equal,
  greater,
  greater_equal,
  is_null,
  is_true,
  is_false,
  in,  // the value, then `arity - 1` candidates
  between,
  like,
  add,
  subtract,
  multiply,
  divide,
  integer_divide,
  modulo,
  negate,
  case_when,   // pairs of condition and value, then the ELSE value
  case_value,  // the subject, pairs of candidate and value, then the ELSE value
  cast,        // to `type`
  interval,    // a number of `name` units; only inside calendar arithmetic
  add_interval,
  subtract_interval,
  timestamp_diff,  // in `name` units
  function,        // the function `name`
  subquery,        // its one value
  exists,
  any,  // a value, compared by `comparison` with each of the subquery's: IN is = ANY
  all,
  regexp,
};

struct Select;
struct Subquery;

struct ExpressionNode {
  Op op = Op::literal;
  std::uint32_t arity = 0;  // operands taken off the stack
  std::size_t index = 0;    // of a bound column or an aggregate; see mark_json_arguments
  Value literal{};
  std::string name{};       // column, function, variable or unit
  std::string qualifier{};  // table (and database, joined by '.') in front of a column
  ColumnType type{};        // of a cast
  Op comparison = Op::equal;
  std::shared_ptr<const Select> query{};
  std::shared_ptr<const Subquery> subquery{};  // the same when it is bound
  /// Set by bind(): it yields, or compares, text of a `_bin` collation.
  bool is_case_sensitive = false;
};

/// An expression in postfix order: operands, then their operator. Nothing about it is recursive, so
/// no nesting can exhaust a task's stack.
struct Expression {
  std::vector<ExpressionNode> nodes{};
  std::string text{};  // as the statement spells it

  static Expression of(Value literal);
  bool empty() const { return nodes.empty(); }
  bool is_literal() const { return nodes.size() == 1 && nodes.front().op == Op::literal; }
  bool is_column() const { return nodes.size() == 1 && nodes.front().op == Op::column; }
};

bool has_subquery(const Expression& expression);
/// The conditions that its outermost ANDs join, from left to right; none of an empty one.
std::vector<Expression> conjuncts_of(const Expression& condition);
/// `condition` AND `more`.
void add_conjunct(Expression& condition, const Expression& more);

/// COUNT, SUM, MIN, MAX, AVG, GROUP_CONCAT over the rows of a group.
struct Aggregate {
  enum class Kind : std::uint8_t {
    count_rows,
    count,
    count_distinct,
    sum,
    min,
    max,
    avg,
    group_concat
  };
  Kind kind = Kind::count_rows;
  Expression argument{};
  ColumnType type{};  // of a bound column: ENUM and SET are compared by their lists
  bool is_distinct = false;
  // Of GROUP_CONCAT: what the values are sorted by, and whether descending.
  std::vector<std::pair<Expression, bool>> order{};
  std::string separator = ",";
};

struct BindScope;
class StatementBudget;

/// What an expression may ask its session.
struct SessionView {
  WallTime statement_start{};            // NOW() is fixed at it (C-DB-55)
  WallTime current_time{};               // SYSDATE() is not
  std::int64_t zone_offset_seconds = 0;  // of the session's time zone
  std::uint64_t last_insert_id = 0;
  std::string database{};
  std::string user{};
  std::uint32_t connection_id = 0;
  /// @@name, without the marks and the scope; nothing for an unknown one.
  std::function<std::optional<Value>(std::string_view)> variable;
  /// 64 random bits, each time others; the same in every run.
  std::function<std::uint64_t()> random;
  /// Makes a query ready that stands where `outer` are the names. Blocks for locks.
  std::function<SqlResult<std::shared_ptr<const Subquery>>(const Select&, const BindScope& outer)>
      prepare{};
  /// Calls SLEEP or a function of named locks; may block.
  std::function<SqlResult<Value>(std::string_view name, std::span<const Value>)> call{};
  std::function<void(const SqlWarning&)> warn{};
  StatementBudget* budget = nullptr;  // of the running statement; null: no limits
};

/// What an expression is evaluated over. Pointers may be null where the statement has no such
/// thing.
struct EvaluationContext {
  const SessionView* session = nullptr;
  const Row* row = nullptr;
  const Row* inserted = nullptr;
  const Row* aggregates = nullptr;
  bool* divided_by_zero = nullptr;  // set by whoever divides by zero, which yields NULL
};

/// Whose a column of a joined row is.
struct ColumnOwner {
  std::string table;             // its alias, if it has one
  std::string database{};        // empty where the table cannot be named with one
  int level = 0;                 // of the query: those of inner ones hide those of outer ones
  bool needs_qualifier = false;  // USING has made one of two columns
  bool is_named(std::string_view qualifier) const;
};

/// Where names are looked up: one table, under its alias if it has one, or none; or with `owners`
/// the columns of several, one after the other in `schema`.
struct BindScope {
  const TableSchema* schema = nullptr;
  std::string_view alias;
  const SessionView* session = nullptr;
  const std::vector<ColumnOwner>* owners = nullptr;
  std::size_t* first_used = nullptr;  // lowered to the first column that anything has named
};

/// Whether a qualifier ("t", "db.t", or none) means the scope's table.
bool names_table(std::string_view qualifier, const BindScope& scope);
/// Resolves column names. `place` is the part of the statement: 'WHERE'. Errors: 1052, 1054, 1241; 1305 and
/// 1582 for functions that do not exist or take another number of arguments.
SqlStatus bind(Expression& expression, const BindScope& scope, std::string_view place);

/// The value of a bound expression. Errors: 1690, 1193, and others of the functions.
SqlResult<Value> evaluate(const Expression& expression, const EvaluationContext& context);

/// How the server spells an operation in error 1690: "`d`.`t`.`v` + 1".
std::string printed(const Expression& expression, const TableSchema* schema);

/// Type and nullability of what a bound expression yields.
struct ExpressionType {
  ColumnType type{};
  bool is_nullable = true;
  std::optional<std::int64_t> constant{};  // of a whole number that is written out
};
ExpressionType type_of(const Expression& expression, const TableSchema* schema,
                       const std::vector<Aggregate>& aggregates);

/// A query within an expression, ready to be asked.
struct Subquery {
  std::vector<ExpressionType> columns;
  bool is_correlated = false;  // it names columns of the row that it is asked for
  /// Its rows for that row, which may be null; valid until it is asked again. Does not block.
  std::function<SqlResult<const std::vector<Row>*>(const Row* outer)> rows;

  /// The first column of rows that never change, for a binary search.
  struct SortedValues {
    std::vector<Value> values{};  // without NULL; empty unless all are of one kind
    bool has_null = false;
  };
  mutable std::optional<SortedValues> sorted;  // made when IN first asks
};

}  // namespace logquake::database
