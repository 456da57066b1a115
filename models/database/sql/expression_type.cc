// What type an expression's values have.
#include <algorithm>
#include <array>
#include <span>

#include "models/database/sql/expression.h"
#include "models/database/sql/functions.h"
#include "models/database/values/common_type.h"

namespace logquake::database {
namespace {

ExpressionType literal_type(const Value& value) {
  switch (value.kind()) {
    case Value::Kind::null:
      return {{.kind = TypeKind::null}, true};
    case Value::Kind::integer:
      return {
          {.kind = *value.as<std::int64_t>() == static_cast<std::int32_t>(*value.as<std::int64_t>())
                       ? TypeKind::integer
                       : TypeKind::bigint,
           .length = static_cast<std::int64_t>(to_string(value).size())},
          false};
    case Value::Kind::unsigned_integer:
      return {{.kind = TypeKind::bigint, .is_unsigned = true, .length = 20}, false};
    case Value::Kind::decimal: {
      const auto& decimal = *value.as<Decimal>();
      return {{.kind = TypeKind::decimal,
               .length = decimal.integer_digits() + decimal.scale(),
               .scale = decimal.scale()},
              false};
    }
    case Value::Kind::real:
    case Value::Kind::single:
      return {{.kind = TypeKind::real_double}, false};
    case Value::Kind::binary:
      return {{.kind = TypeKind::varbinary,
               .length = static_cast<std::int64_t>(to_string(value).size())},
              false};
    case Value::Kind::date:
      return {{.kind = TypeKind::date}, false};
    case Value::Kind::time:
      return {{.kind = TypeKind::time}, false};
    case Value::Kind::date_time:
      return {{.kind = TypeKind::datetime, .scale = value.as<DateTime>()->digits}, false};
    case Value::Kind::text:
      break;
  }
  return {{.kind = TypeKind::varchar, .length = static_cast<std::int64_t>(to_string(value).size())},
          false};
}

ExpressionType arithmetic_type(Op op, const ExpressionType& a, const ExpressionType& b) {
  const bool nullable = a.is_nullable || b.is_nullable || op == Op::divide || op == Op::modulo;
  const auto exact = [](const ColumnType& type) {
    return is_integer(type.kind) || type.kind == TypeKind::decimal;
  };
  if (op == Op::integer_divide) return {{.kind = TypeKind::bigint, .length = 20}, true};
  if (!exact(a.type) || !exact(b.type)) return {{.kind = TypeKind::real_double}, nullable};
  if (is_integer(a.type.kind) && is_integer(b.type.kind) && op != Op::divide) {
    return {{.kind = TypeKind::bigint,
             .is_unsigned = a.type.is_unsigned || b.type.is_unsigned,
             .length = 20},
            nullable};
  }
  int scale = std::max(a.type.scale, b.type.scale);
  if (op == Op::multiply) scale = a.type.scale + b.type.scale;
  if (op == Op::divide) scale = a.type.scale + 4;
  return {{.kind = TypeKind::decimal,
           .length = Decimal::max_digits,
           .scale = std::min(scale, Decimal::max_scale)},
          nullable};
}

ExpressionType aggregate_type(const Aggregate& aggregate, const TableSchema* schema) {
  using enum Aggregate::Kind;
  if (aggregate.kind == count || aggregate.kind == count_rows || aggregate.kind == count_distinct) {
    return {{.kind = TypeKind::bigint, .length = 21}, false};
  }
  if (aggregate.kind == group_concat)
    return {{.kind = TypeKind::mediumtext, .length = 1 << 20}, true};
  const ExpressionType argument = type_of(aggregate.argument, schema, {});
  if (aggregate.kind == min || aggregate.kind == max) return {argument.type, true};
  const bool exact = is_integer(argument.type.kind) || argument.type.kind == TypeKind::decimal;
  if (!exact) return {{.kind = TypeKind::real_double}, true};
  const int scale = argument.type.scale + (aggregate.kind == avg ? 4 : 0);
  return {{.kind = TypeKind::decimal,
           .length = Decimal::max_digits,
           .scale = std::min(scale, Decimal::max_scale)},
          true};
}

/// `unit` is that of the interval.
ExpressionType moved_type(const ColumnType& moment, const std::string& unit) {
  if (!is_temporal(moment.kind)) return {{.kind = TypeKind::varchar, .length = 19}, true};
  const bool is_of_days =
      std::ranges::none_of(std::array{"MICROSECOND", "SECOND", "MINUTE", "HOUR"},
                           [&unit](const char* each) { return same_name(unit, each); });
  if (moment.kind == TypeKind::date && is_of_days) return {moment, true};
  return {{.kind = TypeKind::datetime, .scale = moment.scale}, true};
}

}  // namespace

ExpressionType type_of(const Expression& expression, const TableSchema* schema,
                       const std::vector<Aggregate>& aggregates) {
  std::vector<ExpressionType> stack;
  for (const ExpressionNode& node : expression.nodes) {
    const std::span<const ExpressionType> operands(stack.data() + stack.size() - node.arity,
                                                   node.arity);
    ExpressionType type{{.kind = TypeKind::integer, .length = 1}, true};  // truth values
    switch (node.op) {
      case Op::literal:
        type = literal_type(node.literal);
        if (!node.name.empty()) type.is_nullable = true;  // a variable
        if (const auto* whole = node.literal.as<std::int64_t>()) type.constant = *whole;
        break;
      case Op::column:
      case Op::inserted:
        type = {schema->columns[node.index].type, schema->columns[node.index].is_nullable};
        break;
      case Op::aggregate:
        type = aggregate_type(aggregates[node.index], schema);
        break;
      case Op::add:
      case Op::subtract:
      case Op::multiply:
      case Op::divide:
      case Op::integer_divide:
      case Op::modulo:
        type = arithmetic_type(node.op, operands[0], operands[1]);
        break;
      case Op::negate:
      case Op::interval:
        type = operands[0];
        if (node.op == Op::negate) type.type.is_unsigned = false;
        if (type.constant && *type.constant != INT64_MIN) type.constant = -*type.constant;
        break;
      case Op::subquery:
        type = {node.subquery->columns.front().type, true};
        break;
      case Op::any:
      case Op::all:
        break;
      case Op::cast:
        type = {node.type, operands[0].is_nullable || (!is_integer(node.type.kind) &&
                                                       node.type.kind != TypeKind::decimal)};
        if (type.type.length < 0) type.type.length = 255;
        break;
      case Op::case_when:
      case Op::case_value:
        type = operands.back();
        type.constant.reset();
        // The values stand before the last one, each behind its condition.
        for (std::size_t i = operands.size() - 1; i >= 2; i -= 2) {
          type = {common_type(type.type, operands[i - 1].type),
                  type.is_nullable || operands[i - 1].is_nullable};
        }
        break;
      case Op::add_interval:
      case Op::subtract_interval:
        type = moved_type(operands[0].type, (&node - 1)->name);
        break;
      case Op::timestamp_diff:
        type = {{.kind = TypeKind::bigint, .length = 20}, true};
        break;
      case Op::function:
        type = function_type(node, operands);
        type.constant.reset();
        break;
      case Op::null_safe_equal:
      case Op::exists:
      case Op::is_null:
      case Op::is_true:
      case Op::is_false:
        type.is_nullable = false;
        break;
      default:
        type.is_nullable = false;
        for (const auto& operand : operands)
          type.is_nullable = type.is_nullable || operand.is_nullable;
    }
    if (node.op == Op::function)
      type.type.is_case_sensitive = node.is_case_sensitive && is_text(type.type.kind);
    stack.resize(stack.size() - node.arity);
    stack.push_back(type);
  }
  return stack.empty() ? ExpressionType{} : stack.back();
}

}  // namespace logquake::database
