// Functions of numbers. Logarithms and angles are left out: their last digits differ between
// machines' libraries.
#include <algorithm>
#include <array>
#include <cmath>

#include "models/database/sql/plain_functions.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

Decimal exact_of(const Value& value) {
  if (const auto exact = Decimal::parse(to_string(value))) return *exact;
  return Decimal::parse(format("{:.30f}", number_of(value))).value_or(Decimal());
}

Value truncated(Arguments given, const SessionView& /*session*/) {
  const Decimal exact = exact_of(given[0]);
  std::string digits = exact.digits();
  const auto cut =
      std::clamp<std::int64_t>(exact.scale() - whole_argument(given[1]), 0, std::ssize(digits));
  std::fill(digits.end() - cut, digits.end(), '0');
  const Decimal left(exact.is_negative(), digits, exact.scale());
  if (given[0].as<Decimal>() != nullptr) return Value(left);
  const bool is_whole =
      given[0].kind() == Value::Kind::integer || given[0].kind() == Value::Kind::unsigned_integer;
  const auto whole = left.to_integer();
  return is_whole && whole ? Value(*whole) : Value(number_of(Value(left)));
}

ExpressionType truncated_type(ArgumentTypes given) {
  ColumnType type = given[0].type;
  if (type.kind > TypeKind::decimal) return of_double(given);
  if (type.kind == TypeKind::decimal && given[1].constant)
    type.scale =
        static_cast<int>(std::clamp<std::int64_t>(*given[1].constant, 0, Decimal::max_scale));
  return {type, given[0].is_nullable || given[1].is_nullable};
}

/// "1,234.50".
Value with_commas(Arguments given, const SessionView& /*session*/) {
  const auto scale =
      static_cast<int>(std::clamp<std::int64_t>(whole_argument(given[1]), 0, Decimal::max_scale));
  std::string text = to_string(exact_of(given[0]).rounded(scale));
  const std::size_t first = text.starts_with('-') ? 1 : 0;
  for (std::size_t end = std::min(text.find('.'), text.size()); end > first + 3; end -= 3)
    text.insert(end - 3, ",");
  return Value(std::move(text));
}

/// The operator %, as its function.
Expression remainder_of(Value dividend, Value divisor) {
  return {.nodes = {{.literal = std::move(dividend)},
                    {.literal = std::move(divisor)},
                    {.op = Op::modulo, .arity = 2}}};
}

ExpressionType remainder_type(ArgumentTypes given) {
  const TableSchema two{.columns = {{"", given[0].type}, {"", given[1].type}}};
  const Expression remainder{.nodes = {{.op = Op::column},
                                       {.op = Op::column, .index = 1},
                                       {.op = Op::modulo, .arity = 2}}};
  return type_of(remainder, &two, {});
}

Value finite(double number) { return std::isfinite(number) ? Value(number) : Value(); }
Value power(Arguments given, const SessionView& /*session*/) {
  return finite(std::pow(number_of(given[0]), number_of(given[1])));
}

constexpr auto number_table = std::to_array<PlainFunction>({
    {"FORMAT", 2, 2, of_text, with_commas},
    {"ISNULL", 1, 1,
     [](ArgumentTypes) {
       return ExpressionType{{.kind = TypeKind::integer, .length = 1}, false};
     },
     [](Arguments given, const SessionView&) { return Value::boolean(given[0].is_null()); }, true},
    {"MOD", 2, 2, remainder_type,
     [](Arguments given, const SessionView&) {
       const auto remainder = evaluate(remainder_of(given[0], given[1]), {});
       return remainder ? *remainder : Value();
     }},
    {"POW", 2, 2, of_double, power},
    {"POWER", 2, 2, of_double, power},
    {"SIGN", 1, 1, of_count,
     [](Arguments given, const SessionView&) {
       return Value::integer(order_of(Value(number_of(given[0])), Value(0.0)));
     }},
    {"SQRT", 1, 1, of_double,
     [](Arguments given, const SessionView&) { return finite(std::sqrt(number_of(given[0]))); }},
    {"TRUNCATE", 2, 2, truncated_type, truncated},
});

}  // namespace

std::span<const PlainFunction> plain_number_functions() { return number_table; }

}  // namespace logquake::database
