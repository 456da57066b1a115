#include "models/database/values/common_type.h"

#include <algorithm>

#include "models/database/values/comparison.h"

namespace logquake::database {
namespace {

bool is_exact(TypeKind kind) { return is_integer(kind) || kind == TypeKind::decimal; }
bool is_numeric(TypeKind kind) { return kind <= TypeKind::real_double || is_integer(kind); }
bool has_date(TypeKind kind) { return is_temporal(kind) && kind != TypeKind::time; }

/// How many characters its values have at most.
std::int64_t width_of(const ColumnType& type) {
  constexpr std::int64_t longest_stamp = 26;
  if (is_temporal(type.kind) || (is_numeric(type.kind) && !is_exact(type.kind)))
    return longest_stamp;
  return type.length + (type.kind == TypeKind::decimal ? 2 : 0);
}

ColumnType common_number(const ColumnType& one, const ColumnType& other) {
  if (!is_exact(one.kind) || !is_exact(other.kind)) return {.kind = TypeKind::real_double};
  const TypeKind wider = std::max(one.kind, other.kind);
  if (wider >= TypeKind::bit && one.kind != other.kind)
    return {.kind = TypeKind::decimal,
            .length = Decimal::max_digits,
            .scale = std::max(one.scale, other.scale)};
  if (is_integer(wider) && one.is_unsigned == other.is_unsigned)
    return {.kind = wider,
            .is_unsigned = one.is_unsigned,
            .length = std::max(one.length, other.length)};
  if (wider < TypeKind::bigint) return {.kind = TypeKind::bigint, .length = 20};
  const int scale = std::max(one.scale, other.scale);
  const std::int64_t whole = std::max(one.length - one.scale, other.length - other.scale);
  return {.kind = TypeKind::decimal,
          .length = std::min<std::int64_t>(whole + scale, Decimal::max_digits),
          .scale = scale};
}

}  // namespace

ColumnType common_type(const ColumnType& one, const ColumnType& other) {
  if (one.kind == TypeKind::null) return other;
  if (other.kind == TypeKind::null || one == other) return one;
  if (is_numeric(one.kind) && is_numeric(other.kind)) return common_number(one, other);
  const int scale = std::max(one.scale, other.scale);
  if (is_temporal(one.kind) && one.kind == other.kind) return {.kind = one.kind, .scale = scale};
  if (has_date(one.kind) && has_date(other.kind))
    return {.kind = TypeKind::datetime, .scale = scale};
  const std::int64_t length = std::max(width_of(one), width_of(other));
  const bool is_long = is_large(one.kind) || is_large(other.kind);
  if (is_binary(one.kind) || is_binary(other.kind))
    return {.kind = is_long ? TypeKind::longblob : TypeKind::varbinary, .length = length};
  return {.kind = is_long ? TypeKind::longtext : TypeKind::varchar,
          .length = length,
          .is_case_sensitive = one.is_case_sensitive || other.is_case_sensitive};
}

Value as_type(Value value, const ColumnType& type) {
  if (value.is_null()) return value;
  if (type.kind == TypeKind::decimal) {
    if (const auto* whole = value.as<std::int64_t>())
      return Value(Decimal::of(*whole).rounded(type.scale));
    if (const auto* whole = value.as<std::uint64_t>())
      return Value(Decimal::of_unsigned(*whole).rounded(type.scale));
    const auto* exact = value.as<Decimal>();
    if (exact != nullptr && exact->scale() != type.scale) return Value(exact->rounded(type.scale));
  } else if (type.kind == TypeKind::real_double) {
    return Value(number_of(value));
  } else if (is_text(type.kind) && value.kind() != Value::Kind::text) {
    return Value(to_string(value));
  } else if (is_binary(type.kind) && value.kind() != Value::Kind::binary) {
    return Value(Binary{to_string(value)});
  } else if (type.kind == TypeKind::datetime) {
    if (const auto moment = reading_of(value))
      return Value(moment->cut_to(std::max<int>(type.scale, moment->digits)));
  }
  return value;
}

}  // namespace logquake::database
