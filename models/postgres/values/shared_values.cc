#include "models/postgres/values/shared_values.h"

#include "models/postgres/values/calendar.h"

namespace logquake::postgres {
namespace {

database::ColumnType nearest_shared_type(const Type& type) {
  using Kind = database::TypeKind;
  const int digits = type.scale < 0 ? 6 : type.scale;
  switch (type.is_array ? TypeKind::text : type.kind) {
    case TypeKind::boolean:
      return {Kind::tinyint, false, 1};
    case TypeKind::int2:
      return {Kind::smallint, false, 6};
    case TypeKind::int4:
      return {Kind::integer, false, 11};
    case TypeKind::int8:
    case TypeKind::oid:
      return {Kind::bigint, false, 20};
    case TypeKind::numeric:
      return {Kind::decimal, false, std::max(type.length, 0), std::max(type.scale, 0)};
    case TypeKind::float4:
      return {Kind::real_float};
    case TypeKind::float8:
      return {Kind::real_double};
    case TypeKind::bytea:
      return {Kind::longblob, false, INT32_MAX};
    case TypeKind::date:
      return {Kind::date};
    case TypeKind::time:
      return {Kind::time, false, 0, digits};
    case TypeKind::timestamp:
      return {Kind::datetime, false, 0, digits};
    case TypeKind::timestamptz:
      return {Kind::timestamp, false, 0, digits};
    case TypeKind::uuid:
      return {.kind = Kind::character, .length = 36, .is_uuid = true};
    case TypeKind::enumeration:
      return {.kind = Kind::enumeration, .length = 63, .members = type.named->labels};
    default:
      if (!is_string(type) || type.length < 0) return {Kind::longtext, false, INT32_MAX};
      return {type.is(TypeKind::bpchar) ? Kind::character : Kind::varchar, false, type.length};
  }
}

}  // namespace

database::ColumnType to_shared_type(const Type& type) {
  auto shared = nearest_shared_type(type);
  shared.is_case_sensitive = database::is_text(shared.kind);
  shared.native_name = native_name(type);
  return shared;
}

database::Value to_shared_value(const Value& value, const Type& type) {
  using Shared = database::Value;
  if (value.is_null()) return {};
  const auto digits = static_cast<std::int8_t>(type.scale < 0 ? 6 : type.scale);
  // The shared calendar has no infinities: they become its first and last day.
  const auto finite = [&value](std::int64_t day) {
    return std::clamp(value.integer(), first_calendar_day * day, (last_calendar_day + 1) * day - 1);
  };
  switch (type.is_array ? TypeKind::text : type.kind) {
    case TypeKind::numeric:
      return Shared(value.decimal());
    case TypeKind::float4:
      return Shared(static_cast<float>(value.real()));
    case TypeKind::float8:
      return Shared(value.real());
    case TypeKind::bytea:
      return Shared(database::Binary{value.text()});
    case TypeKind::date:
      return Shared(database::Date{static_cast<std::int32_t>(finite(1))});
    case TypeKind::time:
      return Shared(database::Time{value.integer(), digits});
    case TypeKind::timestamp:
    case TypeKind::timestamptz:
      return Shared(database::DateTime{finite(one_day), digits});
    default:
      return value.form() == Value::Form::integer ? Shared(value.integer())
                                                  : Shared(to_text(value, type));
  }
}

TypedValue from_shared_value(const database::Value& value) {
  if (value.is_null()) return {};
  if (const auto* number = value.as<std::int64_t>())
    return {Value::of_integer(*number), {TypeKind::int8}};
  if (const auto* text = value.as<std::string>())
    return {Value::of_text(*text), {TypeKind::varchar}};
  if (const auto* number = value.as<std::uint64_t>())
    return *number_literal(std::to_string(*number));
  if (const auto* number = value.as<Decimal>())
    return {Value::of_decimal(*number), {TypeKind::numeric}};
  if (const auto* number = value.as<double>()) return {Value::of_real(*number), {TypeKind::float8}};
  if (const auto* number = value.as<float>()) return {Value::of_real(*number), {TypeKind::float4}};
  if (const auto* binary = value.as<database::Binary>())
    return {Value::of_text(binary->bytes), {TypeKind::bytea}};
  if (const auto* time = value.as<database::DateTime>())
    return {Value::of_text(database::to_string(database::DateTime{time->microseconds, 6}) + "+00")};
  if (const auto* time = value.as<database::Time>())
    return {Value::of_text(database::to_string(database::Time{time->microseconds, 6}))};
  return {Value::of_text(database::to_string(value))};
}

}  // namespace logquake::postgres
