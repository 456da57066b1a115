#include "models/database/binlog/column_format.h"

#include <algorithm>
#include <array>
#include <bit>

#include "models/database/values/character_sets.h"
#include "models/database/values/member_list.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::database {
namespace {

enum class FieldType : std::uint8_t {
  tiny = 1,
  small = 2,
  integer = 3,
  single = 4,
  real = 5,
  big = 8,
  medium = 9,
  date = 10,
  year = 13,
  varchar = 15,
  bit = 16,
  timestamp = 17,
  datetime = 18,
  time = 19,
  decimal = 246,
  enumeration = 247,
  set = 248,
  blob = 252,
  string = 254,  // also ENUM and SET: the details say which
};

std::size_t integer_size(FieldType type) {
  switch (type) {
    case FieldType::tiny:
      return 1;
    case FieldType::small:
      return 2;
    case FieldType::medium:
      return 3;
    case FieldType::integer:
      return 4;
    default:
      return 8;
  }
}

std::size_t low_of(const ColumnFormat& format) { return format.details & 0xffU; }
std::size_t high_of(const ColumnFormat& format) { return format.details >> 8U; }

/// The type, with ENUM and SET told apart from CHAR.
FieldType type_of(const ColumnFormat& format) {
  const auto type = static_cast<FieldType>(format.type);
  return type == FieldType::string ? static_cast<FieldType>(low_of(format) | 0x30U) : type;
}

/// Of the length that stands before a text.
std::size_t length_size(const ColumnFormat& format) {
  if (type_of(format) == FieldType::blob) return format.details;
  if (type_of(format) == FieldType::varchar) return format.details > 255 ? 2 : 1;
  return (low_of(format) & 0x30U) == 0x30U ? 1 : 2;
}

// ---- text ----

std::string to_latin1(std::string_view text) {
  std::string bytes;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const unsigned lead = static_cast<unsigned char>(text[i]);
    const bool is_pair = lead >= 0x80 && i + 1 < text.size();
    bytes += is_pair
                 ? static_cast<char>(lead << 6U | (static_cast<unsigned char>(text[++i]) & 0x3fU))
                 : text[i];
  }
  return bytes;
}

std::string from_latin1(std::string_view bytes) {
  std::string text;
  for (const char each : bytes) {
    const auto byte = static_cast<unsigned char>(each);
    if (byte >= 0x80) text += static_cast<char>(0xc0U | byte >> 6U);
    text += static_cast<char>(byte >= 0x80 ? byte & 0xbfU : byte);
  }
  return text;
}

// ---- DECIMAL: groups of nine digits from the point outwards, ordered as their bytes are ----

constexpr std::size_t group_digits = 9;
constexpr std::array<std::size_t, 10> size_of_digits{0, 1, 1, 2, 2, 3, 3, 4, 4, 4};

std::vector<std::size_t> groups_of(const ColumnFormat& format) {
  const std::size_t scale = high_of(format);
  const std::size_t whole = low_of(format) - std::min(scale, low_of(format));
  std::vector<std::size_t> groups{whole % group_digits};
  groups.insert(groups.end(), whole / group_digits + scale / group_digits, group_digits);
  groups.push_back(scale % group_digits);
  return groups;
}

void pack_decimal(ByteWriter& out, const Decimal& value, const ColumnFormat& format) {
  std::string digits = value.rounded(static_cast<int>(high_of(format))).digits();
  digits.insert(0, low_of(format) - std::min(digits.size(), low_of(format)), '0');
  Bytes bytes;
  std::size_t at = 0;
  for (const std::size_t group : groups_of(format)) {
    const auto number = parse_number<std::uint64_t>(std::string_view(digits).substr(at, group));
    logquake::append_big_endian(bytes, number.value_or(0), size_of_digits[group]);
    at += group;
  }
  bytes.front() ^= std::byte{0x80};
  for (std::byte& byte : bytes) byte = value.is_negative() ? ~byte : byte;
  out.raw(bytes);
}

Decimal unpack_decimal(ByteReader& in, const ColumnFormat& packed) {
  std::string digits;
  std::optional<bool> is_negative;
  for (const std::size_t group : groups_of(packed)) {
    if (group == 0) continue;
    const std::size_t bits = 8 * size_of_digits[group];
    std::uint64_t number = in.big_endian(bits / 8);
    if (!is_negative) {
      is_negative = number >> (bits - 1) == 0;
      number ^= std::uint64_t{1} << (bits - 1);
    }
    if (*is_negative) number ^= (std::uint64_t{1} << bits) - 1;
    const auto text = std::to_string(number);
    if (text.size() < group) digits.append(group - text.size(), '0');
    digits += text;
  }
  return {is_negative.value_or(false), std::move(digits), static_cast<int>(high_of(packed))};
}

// ---- the calendar ----

/// Fractions are kept in pairs of digits.
struct Fraction {
  explicit Fraction(const ColumnFormat& format)
      : size(std::min<std::size_t>((format.details + 1U) / 2, 3)) {}
  std::size_t size;
  std::int64_t unit() const {
    return std::array<std::int64_t, 4>{one_second, 10'000, 100, 1}[size];
  }
  std::uint64_t of(std::int64_t microseconds) const {
    return static_cast<std::uint64_t>(microseconds % one_second / unit());
  }
};

std::uint64_t packed_clock(std::int64_t microseconds) {
  const auto seconds = static_cast<std::uint64_t>(microseconds / one_second);
  return seconds / 3600 << 12U | seconds / 60 % 60 << 6U | seconds % 60;
}
std::int64_t clock_in(std::uint64_t packed) {
  return static_cast<std::int64_t>((packed >> 12U) * 3600 + (packed >> 6U & 63U) * 60 +
                                   (packed & 63U)) *
         one_second;
}

/// Year, month and day in one number, with `months` to the year.
std::uint64_t packed_day(Date date, std::int32_t months) {
  if (date.is_zero()) return 0;
  const CivilDate civil = civil_of(date.days);
  return static_cast<std::uint64_t>((std::int64_t{civil.year} * months + civil.month) * 32 +
                                    civil.day);
}
Date day_in(std::uint64_t packed, std::int32_t months) {
  if (packed == 0) return {Date::zero};
  const auto number = static_cast<std::int32_t>(packed);
  return {days_of({number / 32 / months, number / 32 % months, number % 32})};
}

constexpr std::uint64_t datetime_sign = std::uint64_t{1} << 39U;

void pack_date_time(ByteWriter& out, const DateTime& value, const ColumnFormat& format) {
  const Fraction fraction(format);
  const std::int64_t clock = value.is_zero() ? 0 : value.microseconds - value.date().days * one_day;
  if (type_of(format) == FieldType::timestamp) {
    out.big_endian(
        value.is_zero() ? 0 : static_cast<std::uint64_t>(value.microseconds / one_second), 4);
  } else {
    const std::uint64_t day = value.is_zero() ? 0 : packed_day(value.date(), 13);
    out.big_endian(datetime_sign | day << 17U | packed_clock(clock), 5);
  }
  out.big_endian(fraction.of(clock), fraction.size);
}

DateTime unpack_date_time(ByteReader& in, const ColumnFormat& format) {
  const Fraction fraction(format);
  const bool is_stamp = type_of(format) == FieldType::timestamp;
  const std::uint64_t whole = in.big_endian(is_stamp ? 4 : 5) & ~datetime_sign;
  const auto part = static_cast<std::int64_t>(in.big_endian(fraction.size)) * fraction.unit();
  const auto digits = static_cast<std::int8_t>(format.details);
  if (whole == 0 && part == 0) return {DateTime::zero, digits};
  if (is_stamp) return {static_cast<std::int64_t>(whole) * one_second + part, digits};
  return {day_in(whole >> 17U, 13).days * one_day + clock_in(whole & 0x1ffffU) + part, digits};
}

/// One signed number of clock and fraction, shifted so that it is never negative.
void pack_time(ByteWriter& out, const Time& value, const ColumnFormat& format) {
  const Fraction fraction(format);
  const std::int64_t span = std::abs(value.microseconds);
  const std::uint64_t number = packed_clock(span) << (8 * fraction.size) | fraction.of(span);
  const std::uint64_t zero = std::uint64_t{0x800000} << (8 * fraction.size);
  out.big_endian(value.microseconds < 0 ? zero - number : zero + number, 3 + fraction.size);
}

Time unpack_time(ByteReader& in, const ColumnFormat& format) {
  const Fraction fraction(format);
  const std::size_t shift = 8 * fraction.size;
  const std::uint64_t zero = std::uint64_t{0x800000} << shift;
  const std::uint64_t packed = in.big_endian(3 + fraction.size);
  const std::uint64_t number = packed < zero ? zero - packed : packed - zero;
  const std::int64_t span =
      clock_in(number >> shift) +
      static_cast<std::int64_t>(number - (number >> shift << shift)) * fraction.unit();
  return {packed < zero ? -span : span, static_cast<std::int8_t>(format.details)};
}

std::uint64_t bits_of(const Value& value) {
  const auto* number = value.as<std::int64_t>();
  return number != nullptr ? static_cast<std::uint64_t>(*number) : *value.as<std::uint64_t>();
}

std::size_t bit_size(const ColumnFormat& format) {
  return high_of(format) + (low_of(format) > 0 ? 1 : 0);
}

}  // namespace

ColumnFormat format_of(const Column& column, std::string_view character_set) {
  const ColumnType& type = column.type;
  const auto as = [&column](FieldType field, std::int64_t details = 0) {
    return ColumnFormat{static_cast<std::uint8_t>(field), static_cast<std::uint16_t>(details),
                        column.is_nullable};
  };
  const auto listed = [&as](FieldType which, std::int64_t size) {
    return as(FieldType::string, static_cast<std::int64_t>(which) | size << 8);
  };
  const std::int64_t letter = is_text(type.kind) ? bytes_per_character(character_set) : 1;
  const std::int64_t most = type.length * letter;
  const std::int64_t members = std::ssize(type.members);
  using enum TypeKind;
  switch (type.kind) {
    case tinyint:
      return as(FieldType::tiny);
    case smallint:
      return as(FieldType::small);
    case mediumint:
      return as(FieldType::medium);
    case integer:
      return as(FieldType::integer);
    case bigint:
    case null:
      return as(FieldType::big);
    case decimal:
      return as(FieldType::decimal, type.length | type.scale << 8);
    case real_float:
      return as(FieldType::single, 4);
    case real_double:
      return as(FieldType::real, 8);
    case character:
    case binary:  // two bits of the length are kept in the type's byte
      return as(FieldType::string, (0xfe ^ (most & 0x300) >> 4) | (most & 0xff) << 8);
    case varchar:
    case varbinary:
      return as(FieldType::varchar, most);
    case tinytext:
    case tinyblob:
      return as(FieldType::blob, 1);
    case text:
    case blob:
      return as(FieldType::blob, 2);
    case mediumtext:
    case mediumblob:
      return as(FieldType::blob, 3);
    case longtext:
    case longblob:
      return as(FieldType::blob, 4);
    case date:
      return as(FieldType::date);
    case time:
      return as(FieldType::time, type.scale);
    case datetime:
      return as(FieldType::datetime, type.scale);
    case timestamp:
      return as(FieldType::timestamp, type.scale);
    case enumeration:
      return listed(FieldType::enumeration, members > 255 ? 2 : 1);
    case set:
      return listed(FieldType::set, members > 32 ? 8 : (members + 7) / 8);
    case bit:
      return as(FieldType::bit, type.length % 8 | type.length / 8 << 8);
    case year:
      return as(FieldType::year);
  }
  return {};
}

std::size_t details_size(std::uint8_t type) {
  switch (static_cast<FieldType>(type)) {
    case FieldType::varchar:
    case FieldType::bit:
    case FieldType::decimal:
    case FieldType::string:
      return 2;
    case FieldType::single:
    case FieldType::real:
    case FieldType::blob:
    case FieldType::time:
    case FieldType::datetime:
    case FieldType::timestamp:
      return 1;
    default:
      return 0;
  }
}

void pack(ByteWriter& out, const Value& value, const Column& column, const ColumnFormat& format,
          std::string_view character_set) {
  switch (const FieldType type = type_of(format)) {
    case FieldType::single:
      return out.number(std::bit_cast<std::uint32_t>(*value.as<float>()), 4);
    case FieldType::real:
      return out.number(std::bit_cast<std::uint64_t>(*value.as<double>()));
    case FieldType::decimal:
      return pack_decimal(out, *value.as<Decimal>(), format);
    case FieldType::date:
      return out.number(packed_day(*value.as<Date>(), 16), 3);
    case FieldType::time:
      return pack_time(out, *value.as<Time>(), format);
    case FieldType::datetime:
    case FieldType::timestamp:
      return pack_date_time(out, *value.as<DateTime>(), format);
    case FieldType::year:
      return out.number(bits_of(value) == 0 ? 0 : bits_of(value) - 1900, 1);
    case FieldType::bit:
      return out.big_endian(bits_of(value), bit_size(format));
    case FieldType::enumeration:
    case FieldType::set:
      return out.number(number_of_members(to_string(value), column.type), high_of(format));
    case FieldType::varchar:
    case FieldType::blob:
    case FieldType::string: {
      const bool is_bytes = is_binary(column.type.kind);
      std::string bytes = is_bytes ? value.as<Binary>()->bytes : *value.as<std::string>();
      if (!is_bytes && character_set == "latin1") bytes = to_latin1(bytes);
      if (type == FieldType::string) bytes.erase(bytes.find_last_not_of(is_bytes ? '\0' : ' ') + 1);
      return out.text(bytes, length_size(format));
    }
    default:
      return out.number(bits_of(value), integer_size(type));
  }
}

Value unpack(ByteReader& in, const Column& column, const ColumnFormat& format,
             std::string_view character_set) {
  switch (const FieldType type = type_of(format)) {
    case FieldType::single:
      return Value(std::bit_cast<float>(static_cast<std::uint32_t>(in.number(4))));
    case FieldType::real:
      return Value(std::bit_cast<double>(in.number()));
    case FieldType::decimal:
      return Value(unpack_decimal(in, format));
    case FieldType::date:
      return Value(day_in(in.number(3), 16));
    case FieldType::time:
      return Value(unpack_time(in, format));
    case FieldType::datetime:
    case FieldType::timestamp:
      return Value(unpack_date_time(in, format));
    case FieldType::year: {
      const std::uint64_t years = in.number(1);
      return Value(years == 0 ? 0 : years + 1900);
    }
    case FieldType::bit:
      return Value(in.big_endian(bit_size(format)));
    case FieldType::enumeration:
    case FieldType::set:
      return Value(members_at(in.number(high_of(format)), column.type).value_or(""));
    case FieldType::varchar:
    case FieldType::blob:
    case FieldType::string: {
      std::string bytes = in.text(length_size(format));
      if (!is_binary(column.type.kind))
        return Value(character_set == "latin1" ? from_latin1(bytes) : std::move(bytes));
      if (column.type.kind == TypeKind::binary)
        bytes.resize(std::max(bytes.size(), static_cast<std::size_t>(column.type.length)));
      return Value(Binary{std::move(bytes)});
    }
    default: {
      const std::size_t unused = 64 - 8 * integer_size(type);
      const std::uint64_t bits = in.number(integer_size(type));
      if (column.type.is_unsigned) return Value(bits);
      return Value(static_cast<std::int64_t>(bits << unused) >> unused);
    }
  }
}

}  // namespace logquake::database
