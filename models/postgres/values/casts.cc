#include "models/postgres/values/casts.h"

#include <cmath>

#include "models/database/values/conversion.h"
#include "models/postgres/values/calendar.h"
#include "models/postgres/values/json.h"
#include "models/postgres/values/numbers.h"
#include "models/postgres/values/scanner.h"
#include "models/postgres/values/text_format.h"
#include "models/postgres/values/zoned_time.h"
#include "sim/base/format.h"

namespace logquake::postgres {
namespace {

bool is_date_or_timestamp(const Type& type) {
  return type.is(TypeKind::date) || type.is(TypeKind::timestamp) || type.is(TypeKind::timestamptz);
}

/// The weakest context that allows the cast.
std::optional<CastContext> required_context(const Type& from, const Type& to) {
  using enum CastContext;
  const auto is_between = [&](TypeKind a, TypeKind b) {
    return (from.is(a) && to.is(b)) || (from.is(b) && to.is(a));
  };
  if (from.is(TypeKind::unknown) || same_type(from, to)) return implicit;
  if (from.is_array && to.is_array) return required_context(from.element(), to.element());
  if (is_string(from) && (is_string(to) || to.is(TypeKind::regclass))) return implicit;
  const auto is_named = [](const Type& type, std::string_view names) {
    return type.is(TypeKind::other) && lists_word(names, type.named->name);
  };
  if (is_string(to)) return is_named(from, "char citext") ? implicit : assignment;
  if (is_string(from)) return is_named(to, "char citext geometry") ? assignment : explicit_cast;
  if (is_number(from) && is_named(to, "money")) return assignment;
  // TypeKind lists both families from narrow to wide.
  if ((is_number(from) && is_number(to)) ||
      (is_date_or_timestamp(from) && is_date_or_timestamp(to)) ||
      is_between(TypeKind::time, TypeKind::interval))
    return from.kind < to.kind ? implicit : assignment;
  if (is_integer(from) && to.is(TypeKind::oid)) return implicit;
  if ((from.is(TypeKind::oid) && is_integer(to)) || is_between(TypeKind::json, TypeKind::jsonb))
    return assignment;
  if (to.is(TypeKind::time) && (from.is(TypeKind::timestamp) || from.is(TypeKind::timestamptz)))
    return assignment;
  if (is_between(TypeKind::boolean, TypeKind::int4) ||
      (from.is(TypeKind::jsonb) && (is_number(to) || to.is(TypeKind::boolean))))
    return explicit_cast;
  return std::nullopt;
}

SqlResult<Value> convert_number(const Value& value, const Type& from, const Type& to) {
  const bool to_real = to.is(TypeKind::float4) || to.is(TypeKind::float8);
  if (value.form() == Value::Form::integer) {
    if (to.is(TypeKind::boolean)) return Value::of_boolean(value.boolean());
    if (to.is(TypeKind::numeric)) return Value::of_decimal(Decimal::of(value.integer()));
    return to_real ? checked_real(static_cast<double>(value.integer()), to, false)
                   : checked_integer(value.integer(), to);
  }
  if (value.form() == Value::Form::decimal) {
    if (to_real) return parse_real(to_text(value, from), to);
    const auto whole = value.decimal().to_integer();
    return whole ? checked_integer(*whole, to) : integer_out_of_range(to);
  }
  const double real = value.real();
  if (to_real) return checked_real(real, to, std::isinf(real));
  if (to.is(TypeKind::numeric))
    return parse_decimal(format("{:.{}g}", real, from.is(TypeKind::float4) ? 6 : 15));
  return real >= -0x1p63 && real < 0x1p63 ? checked_integer(std::llrint(real), to)
                                          : integer_out_of_range(to);
}

Value convert_calendar(const Value& value, const Type& from, const Type& to, const Zone& zone) {
  std::int64_t local =
      from.is(TypeKind::interval) ? value.interval().microseconds : value.integer();
  if (is_infinite(local)) return to.is(TypeKind::time) ? Value() : value;
  if (from.is(TypeKind::date)) local *= one_day;
  if (from.is(TypeKind::timestamptz)) local = zone.to_local(local);
  if (to.is(TypeKind::interval)) return Value::of_interval({0, 0, local});
  if (to.is(TypeKind::date)) return Value::of_integer(floor_divide(local, one_day));
  if (to.is(TypeKind::time)) return Value::of_integer(floor_modulo(local, one_day));
  return Value::of_integer(to.is(TypeKind::timestamptz) ? zone.to_instant(local) : local);
}

SqlResult<Value> convert_json_scalar(const std::string& json, const Type& to) {
  const auto found = json_type_name(json);
  if (found == "boolean" && to.is(TypeKind::boolean)) return from_text(json, to);
  if (found == "number" && is_number(to))
    return cast(*parse_decimal(json), Type{TypeKind::numeric}, to, CastContext::explicit_cast);
  return sql_error("22023", format("cannot cast jsonb {} to type {}",
                                   found == "number" ? "numeric" : found, sql_name(to)));
}

SqlResult<Value> convert_scalar(Value value, const Type& from, const Type& to, const Zone& zone) {
  if (from.is(TypeKind::bpchar) && is_string(to))
    value = Value::of_text(std::string(strip_padding(value.text())));
  if (is_string(from) && is_string(to)) return value;
  if (from.is(TypeKind::boolean) && is_string(to))
    return Value::of_text(value.boolean() ? "true" : "false");
  if (from.is(TypeKind::unknown) || is_string(from) || from.is(TypeKind::json))
    return from_text(value.text(), to.without_modifier(), zone);
  if (is_string(to) || to.is(TypeKind::json) || to.is(TypeKind::other))
    return Value::of_text(to_text(value, from, zone));
  if (from.is(TypeKind::jsonb)) return convert_json_scalar(value.text(), to);
  return from.kind <= TypeKind::oid ? convert_number(value, from, to)
                                    : convert_calendar(value, from, to, zone);
}

SqlResult<Value> fit_length(Value value, const Type& type, CastContext context) {
  const auto length = static_cast<std::size_t>(type.length);
  const std::string& text = value.text();
  if (type.is(TypeKind::varchar) && text.size() <= length) return value;
  std::string kept = text.substr(0, database::character_position(text, length));
  if (context != CastContext::explicit_cast && strip_padding(text).size() > kept.size())
    return sql_error("22001", "value too long for type " + to_string(type));
  if (type.is(TypeKind::bpchar))
    kept.append(length - std::min(length, database::character_count(kept)), ' ');
  return Value::of_text(std::move(kept));
}

SqlResult<Value> fit_precision(const Decimal& number, const Type& type) {
  Decimal rounded = number.rounded(type.scale);
  const int most = type.length - type.scale;
  if (rounded.integer_digits() <= most) return Value::of_decimal(std::move(rounded));
  return sql_error(
      "22003", "numeric field overflow",
      format("A field with precision {}, scale {} must round to an absolute value less than {}.",
             type.length, type.scale, most == 0 ? "1" : format("10^{}", most)));
}

Value fit_fraction(const Value& value, const Type& type) {
  std::int64_t unit = 1;
  for (int digits = type.scale; digits < 6; ++digits) unit *= 10;
  const auto round = [unit](std::int64_t time) {
    return (time + (time < 0 ? -unit : unit) / 2) / unit * unit;
  };
  if (type.is(TypeKind::interval))
    return Value::of_interval(
        {value.interval().months, value.interval().days, round(value.interval().microseconds)});
  // Halves round away from PostgreSQL's epoch.
  const std::int64_t epoch = type.is(TypeKind::time) ? 0 : epoch_days * one_day;
  return is_infinite(value.integer()) ? value
                                      : Value::of_integer(round(value.integer() - epoch) + epoch);
}

/// For timetz(p), bit(n) and varbit(n).
SqlResult<Value> fit_other(Value value, const Type& type) {
  if (type.scale >= 0) {
    auto time = ZonedTime::parse(value.text());
    if (!time) return time.error();
    time->clock =
        fit_fraction(Value::of_integer(time->clock), {.kind = TypeKind::time, .scale = type.scale})
            .integer();
    return time->value();
  }
  const auto bits = std::ssize(value.text());
  if (type.length < 0 || bits == type.length ||
      (bits < type.length && type.named->name == "varbit"))
    return value;
  return unsupported("a bit string of another length than " + to_string(type));
}

SqlResult<Value> cast_elements(const Value& array, const Type& from, const Type& to,
                               CastContext context, const Zone& zone) {
  if (to.is(TypeKind::bpchar) && to.length > 0 &&
      array.elements().size() > max_value_bytes / static_cast<std::size_t>(to.length))
    return value_too_large();
  Row elements;
  for (const auto& element : array.elements()) {
    auto converted = cast(element, from, to, context, zone);
    if (!converted) return converted;
    elements.push_back(std::move(*converted));
  }
  return Value::of_array(std::move(elements));
}

}  // namespace

bool can_cast(const Type& from, const Type& to, CastContext context) {
  const auto required = required_context(from, to);
  return required && *required <= context;
}

bool is_identity_cast(const Type& from, const Type& to) {
  if (to.length >= 0 || to.scale >= 0) return from == to;
  return same_type(from, to) || (is_integer(from) && is_integer(to) && from.kind < to.kind) ||
         (is_string(from) && is_string(to) && !from.is(TypeKind::bpchar));
}

SqlResult<Value> cast(Value value, const Type& from, const Type& to, CastContext context,
                      const Zone& zone) {
  if (value.is_null() || from == to) return value;
  if (from.is_array && to.is_array)
    return cast_elements(value, from.element(), to.element(), context, zone);
  if (!same_type(from, to)) {
    auto converted = convert_scalar(std::move(value), from, to, zone);
    if (!converted) return converted;
    return cast(std::move(*converted), to.without_modifier(), to, context, zone);
  }
  if (to.is(TypeKind::other)) return fit_other(std::move(value), to);
  if (to.length < 0) return to.scale < 0 ? std::move(value) : fit_fraction(value, to);
  return is_string(to) ? fit_length(std::move(value), to, context)
                       : fit_precision(value.decimal(), to);
}

SqlResult<Type> common_type(std::span<const Type> types, std::string_view construct) {
  Type common;
  for (const auto& type : types) {
    if (can_cast(type, common, CastContext::implicit)) continue;
    if (!can_cast(common, type, CastContext::implicit))
      return sql_error("42804", format("{} types {} and {} cannot be matched", construct,
                                       sql_name(common), sql_name(type)));
    common = type;
  }
  if (common.is(TypeKind::unknown)) return Type{TypeKind::text};
  return std::count(types.begin(), types.end(), common) == std::ssize(types)
             ? common
             : common.without_modifier();
}

}  // namespace logquake::postgres
