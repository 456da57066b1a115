// Calls within expressions: functions, aggregates, CAST, and the intervals that calendar functions
// take.
#include <algorithm>
#include <array>
#include <utility>

#include "models/database/sql/expression_parser.h"
#include "models/database/sql/select_parser.h"
#include "models/database/sql/statement_parts.h"
#include "models/database/values/character_sets.h"

namespace logquake::database {
namespace {

constexpr std::array<std::string_view, 9> units{"MICROSECOND", "SECOND", "MINUTE",  "HOUR", "DAY",
                                                "WEEK",        "MONTH",  "QUARTER", "YEAR"};

bool is_unit(std::string_view word) {
  return std::any_of(units.begin(), units.end(),
                     [word](std::string_view unit) { return same_name(unit, word); });
}

struct AggregateName {
  std::string_view name;
  Aggregate::Kind kind;
};
constexpr std::array aggregate_names{
    AggregateName{"COUNT", Aggregate::Kind::count}, AggregateName{"SUM", Aggregate::Kind::sum},
    AggregateName{"MIN", Aggregate::Kind::min},     AggregateName{"MAX", Aggregate::Kind::max},
    AggregateName{"AVG", Aggregate::Kind::avg},
};
const AggregateName* aggregate_of(std::string_view name) {
  for (const auto& known : aggregate_names) {
    if (same_name(known.name, name)) return &known;
  }
  return nullptr;
}

SqlError misplaced_aggregate() {
  return SqlError::of(SqlErrorCode::invalid_use_of_group_function, "Invalid use of group function");
}

}  // namespace

bool ExpressionParser::open_call(std::string name) {
  in_.take();  // the bracket
  Pending call{
      .kind = Opened::call, .first_node = out_->nodes.size(), .name = std::move(name), .unit = {}};
  if (same_name(call.name, "VALUES")) {
    ExpressionNode node{.op = Op::inserted};
    if (!in_.expect_name(node.name) || !in_.expect_symbol(")")) return false;
    emit(std::move(node));
    wants_operand_ = false;
    return true;
  }
  if (same_name(call.name, "GROUP_CONCAT")) return group_concat();
  if (same_name(call.name, "EXTRACT")) return extract();
  if (same_name(call.name, "NEXTVAL")) return next_value() && in_.expect_symbol(")");
  if (same_name(call.name, "TIMESTAMPADD") || same_name(call.name, "TIMESTAMPDIFF")) {
    if (!is_unit(in_.peek().text)) return in_.fail();
    call.unit = in_.take().text;
    if (!in_.expect_symbol(",")) return false;
  }
  const AggregateName* aggregate = aggregate_of(call.name);
  if (aggregate != nullptr) {
    if (aggregates_ == nullptr) return in_.fail(misplaced_aggregate());
    if (aggregate->kind == Aggregate::Kind::count && in_.take_symbol("*")) {
      if (!in_.expect_symbol(")")) return false;
      aggregates_->push_back({.kind = Aggregate::Kind::count_rows, .argument = {}});
      emit({.op = Op::aggregate, .index = aggregates_->size() - 1});
      wants_operand_ = false;
      return true;
    }
    call.distinct = in_.take_word("DISTINCT");
  } else if (in_.take_symbol(")")) {
    emit({.op = Op::function, .arity = 0, .name = call.name});
    wants_operand_ = false;
    return true;
  }
  return push(std::move(call));
}

// Its values are read by parsers of their own, in which no aggregate may stand.
bool ExpressionParser::group_concat() {
  if (aggregates_ == nullptr) return in_.fail(misplaced_aggregate());
  Aggregate aggregate{.kind = Aggregate::Kind::group_concat,
                      .is_distinct = in_.take_word("DISTINCT")};
  std::uint32_t values = 0;
  do {
    if (!parse_expression(in_, aggregate.argument)) return false;
    ++values;
  } while (in_.take_symbol(","));
  if (values > 1)
    aggregate.argument.nodes.push_back({.op = Op::function, .arity = values, .name = "CONCAT"});
  std::vector<OrderItem> order;
  if (in_.take_word("ORDER") && (!in_.expect_word("BY") || !parse_order(in_, order, nullptr)))
    return false;
  for (OrderItem& item : order)
    aggregate.order.emplace_back(item.key.is_literal() ? aggregate.argument : std::move(item.key),
                                 item.descending);
  if (in_.take_word("SEPARATOR")) {
    if (in_.peek().kind != Token::Kind::text) return in_.fail();
    aggregate.separator = in_.take().text;
  }
  if (in_.peek_word("LIMIT")) return in_.refuse("LIMIT in GROUP_CONCAT");
  aggregates_->push_back(std::move(aggregate));
  emit({.op = Op::aggregate, .index = aggregates_->size() - 1});
  wants_operand_ = false;
  return in_.expect_symbol(")");
}

// EXTRACT(YEAR FROM x) is YEAR(x).
bool ExpressionParser::extract() {
  if (!is_unit(in_.peek().text)) return in_.refuse("EXTRACT of " + in_.peek().text);
  Pending call{.kind = Opened::call, .first_node = out_->nodes.size(), .name = in_.take().text};
  return in_.expect_word("FROM") && push(std::move(call));
}

bool ExpressionParser::next_value() {
  TableName sequence;
  if (!parse_table_name(in_, sequence)) return false;
  literal(Value(std::move(sequence.database)));
  literal(Value(std::move(sequence.table)));
  emit({.op = Op::function, .arity = 2, .name = "NEXTVAL"});
  return true;
}

bool ExpressionParser::end_of_interval() {
  if (!is_unit(in_.peek().text)) return in_.fail();
  emit({.op = Op::interval, .arity = 1, .name = in_.take().text});
  stack_.pop_back();
  return true;
}

bool ExpressionParser::close_call() {
  // A word of the grammar, not a function: another number of values is a syntax error.
  const bool is_difference = same_name(stack_.back().name, "TIMESTAMPDIFF");
  if (is_difference && stack_.back().arity + 1 != 2) return in_.fail();
  in_.take();
  Pending call = std::move(stack_.back());
  stack_.pop_back();
  if (same_name(call.name, "CAST") || same_name(call.name, "CONVERT")) return in_.fail();
  if (aggregate_of(call.name) != nullptr) return close_aggregate(call);
  const std::uint32_t arity = call.arity + 1;
  const bool adds = same_name(call.name, "DATE_ADD") || same_name(call.name, "ADDDATE");
  const bool subtracts = same_name(call.name, "DATE_SUB") || same_name(call.name, "SUBDATE");
  if ((adds || subtracts) && arity == 2 && out_->nodes.back().op == Op::interval) {
    emit(adds ? Op::add_interval : Op::subtract_interval, 2);
    return true;
  }
  emit({.op = is_difference ? Op::timestamp_diff : Op::function,
        .arity = arity,
        .name = std::move(call.name),
        .qualifier = std::move(call.unit)});
  return true;
}

bool ExpressionParser::close_aggregate(const Pending& call) {
  if (call.arity > 0) return in_.refuse("aggregates over several values");
  Aggregate aggregate{.kind = aggregate_of(call.name)->kind, .argument = {}};
  aggregate.is_distinct = call.distinct;
  if (call.distinct && aggregate.kind == Aggregate::Kind::count)
    aggregate.kind = Aggregate::Kind::count_distinct;
  const auto first = out_->nodes.begin() + static_cast<std::ptrdiff_t>(call.first_node);
  for (auto node = first; node != out_->nodes.end(); ++node) {
    if (node->op == Op::aggregate) return in_.fail(misplaced_aggregate());
    aggregate.argument.nodes.push_back(std::move(*node));
  }
  out_->nodes.erase(first, out_->nodes.end());
  aggregates_->push_back(std::move(aggregate));
  emit({.op = Op::aggregate, .index = aggregates_->size() - 1});
  return true;
}

bool ExpressionParser::close_cast() {
  ExpressionNode node{.op = Op::cast, .arity = 1};
  if (in_.take().is_word("USING")) {  // or AS, or the comma of CONVERT
    const auto character_set = character_set_named(in_.take().text);
    if (!character_set) return in_.fail(character_set.error());
    if (!character_set->starts_with("utf8")) return in_.refuse("CONVERT to " + *character_set);
    node.type = {.kind = TypeKind::varchar, .length = -1};
  } else if (in_.take_word("SIGNED") || in_.peek_word("INTEGER") || in_.peek_word("INT")) {
    if (!in_.take_word("INT")) in_.take_word("INTEGER");
    node.type = {.kind = TypeKind::bigint, .length = 20};
  } else if (in_.take_word("UNSIGNED")) {
    if (!in_.take_word("INT")) in_.take_word("INTEGER");
    node.type = {.kind = TypeKind::bigint, .is_unsigned = true, .length = 20};
  } else if (in_.peek_word("CHAR") || in_.peek_word("BINARY")) {
    node.type = {.kind = in_.take().is_word("CHAR") ? TypeKind::varchar : TypeKind::varbinary,
                 .length = -1};
    if (in_.take_symbol("(")) {
      std::uint64_t length = 0;
      if (!in_.expect_unsigned(length) || !in_.expect_symbol(")")) return false;
      node.type.length = static_cast<std::int64_t>(length);
    }
  } else if (!parse_column_type(in_, "", node.type)) {
    return false;
  }
  if (!in_.expect_symbol(")")) return false;
  stack_.pop_back();
  emit(std::move(node));
  return true;
}

}  // namespace logquake::database
