#include "models/postgres/values/text_format.h"

#include "models/postgres/values/calendar.h"
#include "models/postgres/values/casts.h"
#include "models/postgres/values/json.h"
#include "models/postgres/values/numbers.h"
#include "models/postgres/values/scanner.h"
#include "models/postgres/values/zoned_time.h"
#include "sim/base/bytes.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::postgres {
namespace {

SqlResult<Value> parse_boolean_input(std::string_view text) {
  const std::string word = lower_case(strip_blanks(text));
  if (lists_word("t tr tru true y ye yes on 1", word)) return Value::of_boolean(true);
  if (lists_word("f fa fal fals false n no of off 0", word)) return Value::of_boolean(false);
  return invalid_input(text, Type{TypeKind::boolean});
}

SqlResult<Value> parse_uuid_input(std::string_view text) {
  TextScanner in(text.starts_with('{') && text.ends_with('}') ? text.substr(1, text.size() - 2)
                                                              : text);
  std::string canonical;
  for (int group = 0; group < 8; ++group) {
    if (group > 0) in.take("-");
    const auto digits = in.advance(4);
    if (digits.size() < 4 || !decode_hex(digits) || (group == 7 && !in.at_end()))
      return invalid_input(text, Type{TypeKind::uuid});
    canonical.append(group >= 2 && group <= 5 ? "-" : "").append(lower_case(digits));
  }
  return Value::of_text(std::move(canonical));
}

SqlResult<Value> parse_bytea_input(std::string_view text) {
  TextScanner in(text);
  if (in.take("\\x")) {
    std::string digits(in.rest());
    std::erase_if(digits, [](char c) { return contains(blank_characters, c); });
    if (auto decoded = decode_hex(digits)) return Value::of_text(std::move(*decoded));
    return sql_error("22023", "invalid hexadecimal data");
  }
  std::string bytes;
  while (!in.at_end()) {
    if (!in.take("\\") || in.peek() == '\\') {
      bytes += in.advance(1);
      continue;
    }
    const auto octal = in.advance(3);
    if (octal.size() < 3 || octal[0] > '3' ||
        octal.find_first_not_of("01234567") != std::string_view::npos)
      return sql_error("22P02", "invalid input syntax for type bytea");
    bytes += static_cast<char>((octal[0] - '0') << 6 | (octal[1] - '0') << 3 | (octal[2] - '0'));
  }
  return Value::of_text(std::move(bytes));
}

/// Text or NULL; nothing if it is malformed.
std::optional<Value> scan_array_element(TextScanner& in) {
  const bool is_quoted = in.take("\"");
  const std::string_view ends = is_quoted ? "\"" : "\",{}";
  std::string text;
  while (!in.at_end() && !contains(ends, in.peek())) {
    in.take("\\");
    text += in.advance(1);
  }
  if (is_quoted ? !in.take("\"") : text.empty()) return std::nullopt;
  if (is_quoted) return Value::of_text(std::move(text));
  const auto bare = strip_blanks(text);
  return lower_case(bare) == "null" ? Value() : Value::of_text(std::string(bare));
}

SqlResult<Value> parse_array_input(std::string_view text, const Type& element_type,
                                   const Zone& zone) {
  const auto malformed = [text] {
    return sql_error("22P02", format("malformed array literal: \"{}\"", text));
  };
  TextScanner in(strip_blanks(text));
  if (in.peek() == '[' && text.find("]={") != std::string_view::npos)
    return unsupported("array bounds");
  if (!in.take("{")) return malformed();
  Row elements;
  for (in.skip_blanks(); in.rest() != "}"; in.skip_blanks()) {
    if (!elements.empty() && !in.take(",")) return malformed();
    in.skip_blanks();
    if (in.peek() == '{') return unsupported("arrays of more than one dimension");
    auto raw = scan_array_element(in);
    if (!raw) return malformed();
    auto element = raw->is_null() ? Value() : from_text(raw->text(), element_type, zone);
    if (!element) return element;
    if (elements.size() == max_array_elements) return value_too_large();
    elements.push_back(std::move(*element));
  }
  return Value::of_array(std::move(elements));
}

std::string print_array_element(std::string text) {
  if (!text.empty() && text.find_first_of("{},\"\\ \t\n\r\f\v") == std::string::npos &&
      lower_case(text) != "null")
    return text;
  std::string out = "\"";
  for (const char c : text) out.append(c == '"' || c == '\\' ? "\\" : "").push_back(c);
  return out + '"';
}

SqlResult<Value> parse_text_input(std::string_view text, const Type& type) {
  if (auto valid = validate_utf8(text); !valid) return valid.error();
  if (type.is(TypeKind::json) || type.is(TypeKind::jsonb)) return parse_json(text, type.kind);
  if (type.is(TypeKind::enumeration) && !contains(type.named->labels, text))
    return sql_error("22P02",
                     format("invalid input value for enum {}: \"{}\"", sql_name(type), text));
  return Value::of_text(std::string(text));
}

SqlResult<Value> parse_without_modifier(std::string_view text, const Type& type, const Zone& zone) {
  if (type.is_array) return parse_array_input(text, type.element().without_modifier(), zone);
  if (type.is(TypeKind::other) && type.named->name == "timetz") {
    const auto time = ZonedTime::parse(text, zone);
    if (!time) return time.error();
    return time->value();
  }
  switch (type.kind) {
    case TypeKind::boolean:
      return parse_boolean_input(text);
    case TypeKind::int2:
    case TypeKind::int4:
    case TypeKind::int8:
    case TypeKind::oid:
      return parse_integer(text, type);
    case TypeKind::numeric:
      return parse_decimal(text);
    case TypeKind::float4:
    case TypeKind::float8:
      return parse_real(text, type);
    case TypeKind::bytea:
      return parse_bytea_input(text);
    case TypeKind::date:
    case TypeKind::time:
    case TypeKind::timestamp:
    case TypeKind::timestamptz:
      return parse_calendar(text, type, zone);
    case TypeKind::interval:
      return parse_interval(text);
    case TypeKind::uuid:
      return parse_uuid_input(text);
    default:
      return parse_text_input(text, type);
  }
}

std::string enclose_doubling(std::string_view text, char quote, std::string_view doubled) {
  std::string out(1, quote);
  for (const char c : text) out.append(contains(doubled, c) ? 2 : 1, c);
  return out + quote;
}

}  // namespace

SqlResult<Value> from_text(std::string_view text, const Type& type, const Zone& zone) {
  auto value = parse_without_modifier(text, type, zone);
  if (!value || (type.length < 0 && type.scale < 0)) return value;
  return cast(std::move(*value), type.without_modifier(), type, CastContext::assignment);
}

std::string to_text(const Value& value, const Type& type, const Zone& zone) {
  switch (value.form()) {
    case Value::Form::null:
      return "null";
    case Value::Form::integer:
      if (type.is(TypeKind::boolean)) return value.boolean() ? "t" : "f";
      if (type.kind >= TypeKind::date && type.kind <= TypeKind::timestamptz)
        return print_calendar(value.integer(), type.kind, zone);
      return std::to_string(value.integer());
    case Value::Form::real:
      return print_real(value.real(), type.kind);
    case Value::Form::decimal:
      return database::to_string(value.decimal());
    case Value::Form::text:
      return type.is(TypeKind::bytea) ? "\\x" + to_hex(view_of(value.text())) : value.text();
    case Value::Form::interval:
      return print_interval(value.interval());
    case Value::Form::array:
      break;
  }
  std::vector<std::string> parts;
  for (const auto& element : value.elements())
    parts.push_back(
        element.is_null() ? "NULL" : print_array_element(to_text(element, type.element(), zone)));
  return "{" + joined(parts, ",") + "}";
}

SqlResult<TypedValue> number_literal(std::string_view text) {
  if (const auto whole = parse_number<std::int64_t>(text))
    return TypedValue{Value::of_integer(*whole),
                      {std::in_range<std::int32_t>(*whole) ? TypeKind::int4 : TypeKind::int8}};
  auto number = parse_decimal(text);
  if (!number) return number.error();
  return TypedValue{std::move(*number), {TypeKind::numeric}};
}

std::string_view reserved_words() {
  return "all analyse analyze and any array as asc asymmetric authorization between bigint binary "
         "bit "
         "boolean both case cast char character check coalesce collate collation column "
         "concurrently "
         "constraint create cross current_catalog current_date current_role current_schema "
         "current_time current_timestamp current_user dec decimal default deferrable desc distinct "
         "do "
         "else end except exists extract false fetch float for foreign freeze from full grant "
         "greatest group grouping having ilike in initially inner inout int integer intersect "
         "interval into is isnull join json lateral leading least left like limit localtime "
         "localtimestamp merge_action national natural nchar none normalize not notnull null "
         "nullif "
         "numeric offset on only or order out outer overlaps overlay placing position precision "
         "primary real references returning right row select session_user setof similar smallint "
         "some "
         "substring symmetric system_user table tablesample then time timestamp to trailing treat "
         "trim true union unique user using values varchar variadic verbose when where window with";
}

std::string quote_identifier(std::string_view name) {
  const bool is_plain = !name.empty() && !is_digit(name[0]) &&
                        std::all_of(name.begin(), name.end(),
                                    [](char c) { return is_lower(c) || is_digit(c) || c == '_'; });
  return is_plain && !lists_word(reserved_words(), name) ? std::string(name)
                                                         : enclose_doubling(name, '"', "\"");
}

std::string quote_literal(std::string_view text) {
  return (contains(text, '\\') ? "E" : "") + enclose_doubling(text, '\'', "'\\");
}

}  // namespace logquake::postgres
