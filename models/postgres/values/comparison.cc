#include "models/postgres/values/comparison.h"

#include <array>
#include <bit>
#include <boost/endian/conversion.hpp>
#include <cmath>

#include "models/postgres/values/calendar.h"
#include "models/postgres/values/json.h"
#include "models/postgres/values/numbers.h"
#include "models/postgres/values/scanner.h"
#include "models/postgres/values/zoned_time.h"

namespace logquake::postgres {
namespace {

void append_ordered_integer(std::string& key, std::int64_t number) {
  const auto bits = boost::endian::native_to_big(static_cast<std::uint64_t>(number) ^ 1ULL << 63);
  key.append(std::bit_cast<std::array<char, 8>>(bits).data(), 8);
}

void append_ordered_text(std::string& key, std::string_view text) {
  for (auto nul = text.find('\0'); nul != std::string_view::npos; nul = text.find('\0')) {
    key.append(text.substr(0, nul + 1)).push_back('\1');
    text.remove_prefix(nul + 1);
  }
  key.append(text).append(2, '\0');
}

void append_ordered_decimal(std::string& key, const Decimal& number) {
  key += number.is_negative() ? '-' : number.is_zero() ? '0' : '1';
  if (number.is_zero()) return;
  const std::size_t start = key.size();
  const std::string_view digits = number.digits();
  append_ordered_integer(key, std::ssize(digits) - number.scale());
  append_ordered_text(key, digits.substr(0, digits.find_last_not_of('0') + 1));
  for (auto at = start; number.is_negative() && at < key.size(); ++at)
    key[at] = static_cast<char>(~key[at]);
}

void append_ordered_json(std::string& key, std::string_view json) {
  const auto type = json_type_name(json);
  key += static_cast<char>(std::string_view("null string number boolean array object").find(type));
  if (type == "number") return append_ordered_decimal(key, *Decimal::parse(json));
  if (type != "array" && type != "object") return append_ordered_text(key, json_unquoted(json));
  const auto children = json_children(json);
  append_ordered_integer(key, std::ssize(children));
  for (const auto& child : children) {
    append_ordered_text(key, child.key);
    append_ordered_json(key, child.text);
  }
}

/// NaN equals itself and is greater than every number.
std::int64_t ordered_real(double number) {
  if (std::isnan(number)) return INT64_MAX;
  const auto magnitude = std::bit_cast<std::int64_t>(std::abs(number));
  return number < 0 ? -magnitude : magnitude;
}

void append_ordered_string(std::string& key, const std::string& text, const Type& type) {
  if (type.is(TypeKind::jsonb)) return append_ordered_json(key, text);
  if (type.is(TypeKind::other) && type.named->name == "citext")
    return append_ordered_text(key, lower_case(text));
  if (type.is(TypeKind::other) && type.named->name == "regproc" && !text.starts_with("pg_catalog."))
    return append_ordered_text(key, "pg_catalog." + text);  // the schema is optional
  if (type.is(TypeKind::other) && type.named->name == "pg_lsn")
    append_ordered_integer(key, parse_lsn_value(text).value_or(0));
  if (type.is(TypeKind::other) && type.named->name == "timetz") {
    const auto time = ZonedTime::parse(text).value();
    append_ordered_integer(key, time.clock - time.offset);
    return append_ordered_integer(key, -time.offset);
  }
  append_ordered_text(key, type.is(TypeKind::bpchar) ? strip_padding(text) : text);
}

int three_way(std::int64_t a, std::int64_t b) { return a < b ? -1 : a > b ? 1 : 0; }

}  // namespace

bool is_comparable(const Type& type) {
  return type.kind != TypeKind::json && type.kind != TypeKind::void_type;
}

int compare(const Value& a, const Value& b, const Type& type) {
  if (a.is_null() || b.is_null()) return three_way(a.is_null(), b.is_null());
  if (a.form() == Value::Form::integer) return three_way(a.integer(), b.integer());
  if (type.is(TypeKind::text) || type.is(TypeKind::varchar) || type.is(TypeKind::uuid))
    return a.text().compare(b.text());
  if (type.is(TypeKind::enumeration)) {
    const auto& labels = type.named->labels;
    const auto distance = std::find(labels.begin(), labels.end(), a.text()) -
                          std::find(labels.begin(), labels.end(), b.text());
    return distance == 0 ? a.text().compare(b.text()) : three_way(distance, 0);
  }
  if (type.is_array) {
    for (std::size_t i = 0; i < std::min(a.elements().size(), b.elements().size()); ++i) {
      if (const int order = compare(a.elements()[i], b.elements()[i], type.element())) return order;
    }
    return three_way(std::ssize(a.elements()), std::ssize(b.elements()));
  }
  std::string key_a;
  std::string key_b;
  append_key(key_a, a, type);
  append_key(key_b, b, type);
  return key_a.compare(key_b);
}

void append_key(std::string& key, const Value& value, const Type& type) {
  key += value.is_null() ? '\2' : '\1';
  switch (value.form()) {
    case Value::Form::null:
      return;
    case Value::Form::integer:
      return append_ordered_integer(key, value.integer());
    case Value::Form::real:
      return append_ordered_integer(key, ordered_real(value.real()));
    case Value::Form::decimal:
      return append_ordered_decimal(key, value.decimal());
    case Value::Form::text:
      return append_ordered_string(key, value.text(), type);
    case Value::Form::interval: {
      const Interval& span = value.interval();
      append_ordered_integer(key, std::int64_t{span.months} * 30 + span.days +
                                      floor_divide(span.microseconds, one_day));
      return append_ordered_integer(key, floor_modulo(span.microseconds, one_day));
    }
    case Value::Form::array:
      for (const auto& element : value.elements()) append_key(key, element, type.element());
      key += '\0';
  }
}

}  // namespace logquake::postgres
