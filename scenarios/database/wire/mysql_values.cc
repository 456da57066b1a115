#include "scenarios/database/wire/mysql_values.h"

#include <bit>
#include <cmath>
#include <cstdlib>

#include "scenarios/database/wire/mysql_packets.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::database::door {
namespace {

/// Zero for what is no whole number.
std::size_t integer_bytes(FieldType type) {
  switch (type) {
    case FieldType::int8:
      return 1;
    case FieldType::int16:
    case FieldType::year:
      return 2;
    case FieldType::int24:
    case FieldType::int32:
      return 4;
    case FieldType::int64:
      return 8;
    default:
      return 0;
  }
}

std::string text_of_cell(const Value& value) {
  const auto* binary = value.as<Binary>();
  return binary != nullptr ? binary->bytes : to_string(value);
}

/// Hours below 24, minutes, seconds, and the fraction if there is any.
void put_clock(ByteWriter& out, std::int64_t microseconds) {
  const auto seconds = static_cast<std::uint64_t>(microseconds / one_second);
  out.number(seconds / 3600 % 24, 1);
  out.number(seconds / 60 % 60, 1);
  out.number(seconds % 60, 1);
  if (microseconds % one_second != 0)
    out.number(static_cast<std::uint64_t>(microseconds % one_second), 4);
}

Bytes binary_date_time(std::string_view text) {
  const auto moment = parse_date_time(text);
  ByteWriter out;
  if (!moment || moment->is_zero()) return out.take();
  const Date day = moment->date();
  const CivilDate civil = civil_of(day.days);
  out.number(static_cast<std::uint64_t>(civil.year), 2);
  out.number(static_cast<std::uint64_t>(civil.month), 1);
  out.number(static_cast<std::uint64_t>(civil.day), 1);
  if (const auto clock = moment->microseconds - day.days * one_day; clock != 0)
    put_clock(out, clock);
  return out.take();
}

Bytes binary_time(std::string_view text) {
  const auto microseconds = parse_time(text).value_or(Time{}).microseconds;
  ByteWriter out;
  if (microseconds == 0) return out.take();
  out.number(microseconds < 0 ? 1 : 0, 1);
  out.number(static_cast<std::uint64_t>(std::abs(microseconds) / one_day), 4);
  put_clock(out, std::abs(microseconds));
  return out.take();
}

// By its text: an expression's value need not be of the very kind that its column says.
void put_binary(ByteWriter& out, const Value& value, FieldType type) {
  const auto text = text_of_cell(value);
  if (const auto size = integer_bytes(type); size > 0) {
    const auto negative = static_cast<std::uint64_t>(parse_number<std::int64_t>(text).value_or(0));
    return out.number(parse_number<std::uint64_t>(text).value_or(negative), size);
  }
  switch (type) {
    case FieldType::single: {
      const auto* exact = value.as<float>();
      return out.number(std::bit_cast<std::uint32_t>(
                            exact != nullptr ? *exact : parse_number<float>(text).value_or(0)),
                        4);
    }
    case FieldType::real:
      return out.number(std::bit_cast<std::uint64_t>(parse_number<double>(text).value_or(0)), 8);
    case FieldType::date:
    case FieldType::datetime:
    case FieldType::timestamp:
      return out.text(text_of(binary_date_time(text)), 1);
    case FieldType::time:
      return out.text(text_of(binary_time(text)), 1);
    default:
      return put_text(out, text);
  }
}

/// "03:04:05.000006"; what the bytes lack is zero.
std::string take_clock(ByteReader& in, std::uint64_t days) {
  const auto hours = days * 24 + in.number(1);
  const auto minutes = in.number(1);
  const auto seconds = in.number(1);
  const auto fraction = in.number(4);
  return format("{:02}:{:02}:{:02}{}", hours, minutes, seconds,
                fraction == 0 ? "" : format(".{:06}", fraction));
}

// What is no day of the calendar stays text, for the statement to refuse.
Value take_date_time(ByteView bytes, FieldType type) {
  ByteReader in(bytes);
  const auto year = in.number(2);
  const auto month = in.number(1);
  const auto day = in.number(1);
  const auto text = format("{:04}-{:02}-{:02} {}", year, month, day, take_clock(in, 0));
  const auto moment = parse_date_time(text);
  if (!moment) return Value::text(text);
  return type == FieldType::date ? Value(moment->date()) : Value(*moment);
}

Value take_time(ByteView bytes) {
  ByteReader in(bytes);
  const bool is_negative = in.number(1) != 0;
  const auto days = in.number(4);
  const auto text = (is_negative ? "-" : "") + take_clock(in, days);
  const auto time = parse_time(text);
  return time ? Value(*time) : Value::text(text);
}

Value finite(double number, ByteReader& in) {
  if (!std::isfinite(number)) in.fail();
  return Value(number);
}

}  // namespace

FieldType field_type_of(TypeKind kind) {
  switch (kind) {
    case TypeKind::tinyint:
      return FieldType::int8;
    case TypeKind::smallint:
      return FieldType::int16;
    case TypeKind::mediumint:
      return FieldType::int24;
    case TypeKind::integer:
      return FieldType::int32;
    case TypeKind::bigint:
      return FieldType::int64;
    case TypeKind::decimal:
      return FieldType::decimal;
    case TypeKind::real_float:
      return FieldType::single;
    case TypeKind::real_double:
      return FieldType::real;
    case TypeKind::varchar:
    case TypeKind::varbinary:
      return FieldType::varchar;
    case TypeKind::date:
      return FieldType::date;
    case TypeKind::time:
      return FieldType::time;
    case TypeKind::datetime:
      return FieldType::datetime;
    case TypeKind::timestamp:
      return FieldType::timestamp;
    case TypeKind::null:
      return FieldType::null;
    case TypeKind::bit:
      return FieldType::bit;
    case TypeKind::year:
      return FieldType::year;
    default:
      return is_large(kind) ? FieldType::blob : FieldType::character;
  }
}

Bytes text_row(const Row& row) {
  constexpr std::uint64_t null = 0xfb;
  ByteWriter out;
  for (const Value& value : row) {
    if (value.is_null()) {
      out.number(null, 1);
    } else {
      put_text(out, text_of_cell(value));
    }
  }
  return out.take();
}

Bytes binary_row(const Row& row, const std::vector<ResultColumn>& columns) {
  constexpr std::size_t unused_bits = 2;
  Bytes nulls((row.size() + unused_bits + 7) / 8);
  ByteWriter values;
  for (std::size_t at = 0; at < row.size(); ++at) {
    const auto type = field_type_of(columns[at].type.kind);
    if (row[at].is_null() || type == FieldType::null) {
      nulls[(at + unused_bits) / 8] |= std::byte{1} << (at + unused_bits) % 8;
    } else {
      put_binary(values, row[at], type);
    }
  }
  ByteWriter out;
  out.number(0, 1);
  out.raw(nulls);
  out.raw(values.bytes());
  return out.take();
}

Value take_parameter(ByteReader& in, ParameterType type) {
  if (const auto size = integer_bytes(type.type); size > 0) {
    const auto bits = in.number(size);
    const auto unused = 64 - 8 * size;
    if (type.is_unsigned) return Value(bits);
    return Value::integer(static_cast<std::int64_t>(bits << unused) >> unused);
  }
  switch (type.type) {
    case FieldType::null:
      return Value::null();
    case FieldType::single:
      return finite(std::bit_cast<float>(static_cast<std::uint32_t>(in.number(4))), in);
    case FieldType::real:
      return finite(std::bit_cast<double>(in.number(8)), in);
    case FieldType::date:
    case FieldType::datetime:
    case FieldType::timestamp:
      return take_date_time(in.raw(in.number(1)), type.type);
    case FieldType::time:
      return take_time(in.raw(in.number(1)));
    default:
      break;
  }
  auto text = take_text(in);
  if (type.type >= FieldType::tiny_blob && type.type <= FieldType::blob)
    return Value(Binary{std::move(text)});
  if (type.type == FieldType::decimal || type.type == FieldType::old_decimal) {
    if (auto number = Decimal::parse(text)) return Value(std::move(*number));
  }
  return Value(std::move(text));
}

}  // namespace logquake::database::door
