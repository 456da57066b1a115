// Functions that are a row of a table each: name, arguments, type and code. Source: C-DB-82;
// MariaDB 10.11, whose answers testdata/ has.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>
#include <string_view>

#include "models/database/sql/expression.h"
#include "models/database/sql/text_functions.h"

namespace logquake::database {

using ArgumentTypes = std::span<const ExpressionType>;

struct PlainFunction {
  std::string_view name;
  std::uint32_t least = 0;  // arguments
  std::uint32_t most = 0;
  ExpressionType (*type)(ArgumentTypes) = nullptr;
  Value (*call)(Arguments, const SessionView&) = nullptr;  // null: json_made_of
  bool takes_null = false;  // otherwise it is NULL of any NULL, without being called
};
inline constexpr std::uint32_t any_number = 1'000'000;

/// Of a function whose type does not depend on its arguments, and which may be NULL.
template <TypeKind kind, std::int64_t length = 0>
ExpressionType always(ArgumentTypes /*arguments*/) {
  return {{.kind = kind, .length = length}, true};
}
/// Of one that is a whole number wherever no argument is NULL.
inline ExpressionType of_count(ArgumentTypes arguments) {
  return {{.kind = TypeKind::integer, .length = 11},
          std::ranges::any_of(arguments, &ExpressionType::is_nullable)};
}
inline constexpr auto of_text = always<TypeKind::varchar, 255>;
inline constexpr auto of_int = always<TypeKind::integer, 11>;
inline constexpr auto of_double = always<TypeKind::real_double>;

/// An argument that counts something: rounded, and at most as large as an int.
std::int64_t whole_argument(const Value& value);

std::span<const PlainFunction> plain_text_functions();
std::span<const PlainFunction> plain_number_functions();
std::span<const PlainFunction> plain_calendar_functions();
std::span<const PlainFunction> json_functions();
/// Notes in a call of JSON_OBJECT or JSON_ARRAY, the last of `nodes`, which arguments are JSON themselves and
/// so are not quoted.
void mark_json_arguments(std::span<ExpressionNode> nodes, const TableSchema* schema);
/// What such a call yields.
Value json_made_of(const ExpressionNode& call, Arguments arguments);
/// Of all these, in any case; or null.
const PlainFunction* find_plain_function(std::string_view name);

}  // namespace logquake::database
