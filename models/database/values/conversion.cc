#include "models/database/values/conversion.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <limits>

#include "models/database/values/casts.h"
#include "models/database/values/character_sets.h"
#include "models/database/values/comparison.h"
#include "models/database/values/member_list.h"
#include "sim/base/ascii.h"
#include "sim/base/bytes.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::database {
namespace {

using Kind = Value::Kind;

class Store {
 public:
  Store(const Column& column, const StorePlace& place) : column_(column), place_(place) {}

  SqlResult<Value> of(const Value& value) {
    const TypeKind kind = column_.type.kind;
    if (kind == TypeKind::bit) return bits(value);
    if (kind == TypeKind::year) return year(value);
    if (is_integer(kind)) return integer(value);
    if (kind == TypeKind::decimal) return decimal(value);
    if (kind == TypeKind::real_float || kind == TypeKind::real_double) return real(value);
    if (is_listed(kind)) return listed(value);
    if (column_.type.is_uuid) return uuid(value);
    if (is_text(kind) || is_binary(kind)) return text(value);
    return calendar(value);
  }

  /// What is stored of a value that of() refuses with this error.
  NearestValue nearest(const Value& value, const SqlError& error) {
    const TypeKind kind = column_.type.kind;
    const auto with = [](Value nearest, SqlError why) {
      return NearestValue{std::move(nearest),
                          SqlWarning{"Warning", why.code, std::move(why.message)}};
    };
    if (kind == TypeKind::bit) return with(limit(false), out_of_range());
    if (kind == TypeKind::year) return with(implicit_default(column_.type), error);
    if (column_.type.is_uuid)
      return with(column_.is_nullable ? Value() : implicit_default(column_.type), error);
    if (is_listed(kind)) return with(Value(members_in(to_string(value), column_.type).text), error);
    if (is_text(kind) || is_binary(kind)) return with(cut(value, error), cut_short(error));
    if (is_temporal(kind)) {
      StorePlace milder = place_;
      milder.refuses_zero_dates = false;
      const auto zero = Store(column_, milder).of(value);
      return zero ? with(*zero, out_of_range()) : with(implicit_default(column_.type), truncated());
    }
    if (error.code == SqlErrorCode::out_of_range) return with(limit(number_of(value) < 0), error);
    // The number at the front of a text, 0 where there is none.
    std::string text = to_string(value);
    text.erase(0, text.find_first_not_of(' '));
    auto number = Decimal::parse(text.substr(0, text.find_first_not_of("+-0123456789.")));
    const auto stored = of(Value(number ? *std::move(number) : Decimal()));
    return with(stored ? *stored : limit(number_of(value) < 0), error);
  }

 private:
  /// The column's least or most.
  Value limit(bool least) const {
    const ColumnType& type = column_.type;
    if (least && type.is_unsigned) return implicit_default(type);
    if (is_integer(type.kind)) {
      const IntegerRange range = range_of(type);
      if (type.is_unsigned) return Value(range.most);
      return Value(least ? range.least : static_cast<std::int64_t>(range.most));
    }
    if (type.kind == TypeKind::decimal)
      return Value(
          Decimal(least, std::string(static_cast<std::size_t>(type.length), '9'), type.scale));
    if (type.kind == TypeKind::real_float) {
      constexpr float most = std::numeric_limits<float>::max();
      return Value(least ? -most : most);
    }
    constexpr double most = std::numeric_limits<double>::max();
    return Value(least ? -most : most);
  }

  /// A text that is too long or has letters that its character set lacks.
  Value cut(const Value& value, const SqlError& error) const {
    const ColumnType& type = column_.type;
    std::string bytes = to_string(value);
    if (error.code == SqlErrorCode::incorrect_value_for_column) {
      std::string known;
      for (std::size_t i = 0; i < bytes.size();) {
        const std::size_t next =
            std::max(i + 1, i + character_position(std::string_view(bytes).substr(i), 1));
        const std::string letter = bytes.substr(i, next - i);
        known += fits_character_set(letter).ok() ? letter : "?";
        i = next;
      }
      bytes = std::move(known);
    }
    const auto length = static_cast<std::size_t>(type.length);
    const bool counts_characters =
        type.kind == TypeKind::character || type.kind == TypeKind::varchar;
    bytes.resize(counts_characters ? character_position(bytes, length)
                                   : std::min(bytes.size(), length));
    if (is_binary(type.kind)) return Value(Binary{std::move(bytes)});
    return Value(std::move(bytes));
  }
  SqlError cut_short(const SqlError& error) const {
    return error.code == SqlErrorCode::data_too_long ? truncated() : error;
  }

  /// 32 hexadecimal digits with any dashes between them, or 16 bytes.
  SqlResult<Value> uuid(const Value& value) const {
    const std::string given = to_string(value);
    std::string digits = value.kind() == Kind::binary ? to_hex(view_of(given)) : lower_case(given);
    std::erase(digits, '-');
    if (digits.size() != 32 || digits.find_first_not_of("0123456789abcdef") != std::string::npos)
      return incorrect(SqlErrorCode::incorrect_value, "uuid", given);
    for (const std::size_t at : {20U, 16U, 12U, 8U}) digits.insert(at, 1, '-');
    return Value(std::move(digits));
  }

  /// ENUM and SET: by name, or by number.
  SqlResult<Value> listed(const Value& value) const {
    const std::string text = to_string(value);
    if (value.kind() == Kind::text || value.kind() == Kind::binary) {
      auto named = members_in(text, column_.type);
      if (named.are_all_known) return Value(std::move(named.text));
    }
    const auto digits = Decimal::parse(text);
    const auto number = digits ? digits->to_unsigned() : std::nullopt;
    auto members = number ? members_at(*number, column_.type) : std::nullopt;
    if (!members) return truncated();
    return Value(*std::move(members));
  }

  SqlError out_of_range() const {
    return SqlError::of(
        SqlErrorCode::out_of_range,
        format("Out of range value for column '{}' at row {}", column_.name, place_.row_number));
  }
  SqlError truncated() const {
    return SqlError::of(
        SqlErrorCode::data_truncated,
        format("Data truncated for column '{}' at row {}", column_.name, place_.row_number));
  }
  SqlError incorrect(SqlErrorCode code, std::string_view what, std::string_view shown) const {
    return SqlError::of(code, format("Incorrect {} value: '{}' for column {}.{}.{} at row {}", what,
                                     shown, quoted_name(place_.database), quoted_name(place_.table),
                                     quoted_name(column_.name), place_.row_number));
  }

  /// The number at the front of a text; what follows it must be blank.
  SqlResult<Decimal> number_in(const std::string& text, std::string_view what) const {
    const auto first = text.find_first_not_of(" \t\n\r");
    std::size_t end = first == std::string::npos ? 0 : first;
    const std::size_t begin = end;
    if (end < text.size() && (text[end] == '-' || text[end] == '+')) ++end;
    const std::size_t digits_begin = end;
    bool point = false;
    while (end < text.size() &&
           ((text[end] >= '0' && text[end] <= '9') || (text[end] == '.' && !point))) {
      point = point || text[end] == '.';
      ++end;
    }
    auto number = Decimal::parse(std::string_view(text).substr(begin, end - begin));
    if (end == digits_begin || !number)
      return incorrect(SqlErrorCode::incorrect_value_for_column, what, text);
    if (end < text.size() && (text[end] == 'e' || text[end] == 'E')) {
      double real = 0;
      const auto read = std::from_chars(text.data() + begin, text.data() + text.size(), real);
      if (read.ec == std::errc() && read.ptr == text.data() + text.size() &&
          std::abs(real) < 1e60) {
        return *Decimal::parse(format("{:.10f}", real));
      }
    }
    if (text.find_first_not_of(" \t\n\r", end) != std::string::npos) return truncated();
    return *std::move(number);
  }

  SqlResult<Decimal> exact(const Value& value, std::string_view what) const {
    if (const auto* number = value.as<std::int64_t>()) return Decimal::of(*number);
    if (const auto* number = value.as<std::uint64_t>()) return Decimal::of_unsigned(*number);
    if (const auto* number = value.as<Decimal>()) return *number;
    if (value.kind() == Kind::real || value.kind() == Kind::single) {
      const double number = number_of(value);
      if (std::abs(number) > 1e60) return out_of_range();
      return *Decimal::parse(format("{:.15f}", number));
    }
    if (value.kind() == Kind::text || value.kind() == Kind::binary)
      return number_in(to_string(value), what);
    return calendar_number(value);
  }

  /// Texts count by their bytes, not by their digits.
  SqlResult<Value> bits(const Value& value) const {
    const SqlError too_long = SqlError::of(
        SqlErrorCode::data_too_long,
        format("Data too long for column '{}' at row {}", column_.name, place_.row_number));
    if (value.kind() != Kind::text && value.kind() != Kind::binary) {
      auto number = integer(value);
      return number ? std::move(number) : too_long;
    }
    std::uint64_t number = 0;
    for (const char byte : to_string(value)) {
      if (number >> 56U != 0) return too_long;
      number = number << 8U | static_cast<unsigned char>(byte);
    }
    if (number > range_of(column_.type).most) return too_long;
    return Value(number);
  }

  /// Two digits are a year from 1970 to 2069; 0 is none, unless it is written '0' or '00'.
  SqlResult<Value> year(const Value& value) const {
    const auto* date = value.as<Date>();
    const auto* stamp = value.as<DateTime>();
    if (date != nullptr || stamp != nullptr)
      return year(Value::integer(civil_of((date != nullptr ? *date : stamp->date()).days).year));
    auto stored = integer(value);
    if (!stored) return stored;
    std::uint64_t number = *stored->as<std::uint64_t>();
    if (number == 0 && (value.kind() != Kind::text || to_string(value).size() == 4)) return stored;
    if (number < 100) number += number < 70 ? 2000 : 1900;
    if (number < 1901 || number > 2155) return out_of_range();
    return Value(number);
  }

  SqlResult<Value> integer(const Value& value) const {
    const IntegerRange range = range_of(column_.type);
    const auto number = exact(value, "integer");
    if (!number) return number.error();
    if (column_.type.is_unsigned) {
      const auto whole = number->to_unsigned();
      if (!whole || *whole > range.most) return out_of_range();
      return Value(*whole);
    }
    const auto whole = number->to_integer();
    if (!whole || *whole < range.least ||
        (*whole > 0 && static_cast<std::uint64_t>(*whole) > range.most)) {
      return out_of_range();
    }
    return Value(*whole);
  }

  SqlResult<Value> decimal(const Value& value) const {
    const auto number = exact(value, "decimal");
    if (!number) return number.error();
    Decimal rounded = number->rounded(column_.type.scale);
    if (rounded.integer_digits() > column_.type.length - column_.type.scale) return out_of_range();
    if (column_.type.is_unsigned && rounded.is_negative()) return out_of_range();
    return Value(std::move(rounded));
  }

  SqlResult<Value> real(const Value& value) const {
    double number = 0;
    if (value.kind() == Kind::text || value.kind() == Kind::binary) {
      const std::string text = to_string(value);
      const auto checked = number_in(text, "double");
      if (!checked) return checked.error();
    }
    number = number_of(value);
    if (column_.type.is_unsigned && number < 0) return out_of_range();
    if (column_.type.kind == TypeKind::real_double) return Value(number);
    if (std::abs(number) > static_cast<double>(std::numeric_limits<float>::max()))
      return out_of_range();
    return Value(static_cast<float>(number));
  }

  SqlResult<Value> text(const Value& value) const {
    const ColumnType& type = column_.type;
    std::string bytes = to_string(value);
    const bool counts_characters =
        type.kind == TypeKind::character || type.kind == TypeKind::varchar;
    if (is_text(type.kind)) {
      if (auto fits = fits_character_set(bytes); !fits.ok()) return fits.error();
    }
    const std::size_t size = counts_characters ? character_count(bytes) : bytes.size();
    if (size > static_cast<std::size_t>(type.length)) {
      const std::size_t cut = counts_characters
                                  ? character_position(bytes, static_cast<std::size_t>(type.length))
                                  : static_cast<std::size_t>(type.length);
      const bool only_blanks =
          is_text(type.kind) && bytes.find_first_not_of(' ', cut) == std::string::npos;
      if (!only_blanks) {
        return SqlError::of(
            SqlErrorCode::data_too_long,
            format("Data too long for column '{}' at row {}", column_.name, place_.row_number));
      }
      bytes.resize(cut);
    }
    if (type.kind == TypeKind::character) bytes.resize(bytes.find_last_not_of(' ') + 1);
    if (type.kind == TypeKind::binary) bytes.resize(static_cast<std::size_t>(type.length), '\0');
    if (is_binary(type.kind)) return Value(Binary{std::move(bytes)});
    return Value(std::move(bytes));
  }

  /// The column's own character set, or that of its table.
  std::string_view character_set() const {
    return column_.collation.empty() ? place_.character_set : character_set_of(column_.collation);
  }

  /// Source: C-DB-40 (1366), C-DB-88, C-JSI-67.
  SqlStatus fits_character_set(const std::string& text) const {
    if (std::ranges::all_of(text, [](unsigned char byte) { return byte < 0x80; })) return {};
    // The first byte of the first letter that the set lacks.
    const std::string_view set = character_set();
    const int first_outside = set == "ascii"     ? 0x80
                              : set == "latin1"  ? 0xc4
                              : set == "utf8mb3" ? 0xf0
                                                 : 0x100;
    for (std::size_t i = 0; i < text.size();) {
      const auto lead = static_cast<unsigned char>(text[i]);
      const std::size_t length = lead < 0x80 ? 1 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4;
      const bool broken = (lead >= 0x80 && lead < 0xc2) || lead > 0xf4 || i + length > text.size();
      const bool outside = lead >= first_outside;
      if (broken || outside) {
        constexpr std::size_t most_shown = 6;
        std::string shown;
        for (std::size_t j = i; j < text.size() && j < i + most_shown; ++j) {
          const auto byte = static_cast<unsigned char>(text[j]);
          shown += byte < 0x80 ? std::string(1, text[j]) : format("\\x{:02X}", byte);
        }
        if (text.size() > i + most_shown) shown += "...";
        return incorrect(SqlErrorCode::incorrect_value_for_column, "string", shown);
      }
      i += length;
    }
    return {};
  }

  SqlResult<Value> calendar(const Value& value) const {
    const ColumnType& type = column_.type;
    if (type.kind == TypeKind::time) return time(value);
    std::optional<DateTime> reading;
    if (const auto* stamp = value.as<DateTime>()) {
      reading = *stamp;
    } else if (const auto* date = value.as<Date>()) {
      reading = DateTime{date->is_zero() ? DateTime::zero : date->days * one_day, 0};
    } else if (const auto* number = value.as<std::int64_t>(); number != nullptr && *number == 0) {
      reading = DateTime{DateTime::zero, 0};
    } else {
      reading = parse_date_time(to_string(value));
    }
    const std::string_view what = type.kind == TypeKind::date ? "date" : "datetime";
    if (!reading || (reading->is_zero() && place_.refuses_zero_dates))
      return incorrect(SqlErrorCode::incorrect_value, what, to_string(value));
    if (type.kind == TypeKind::date) return Value(reading->date());
    DateTime cut = reading->cut_to(type.scale);
    if (type.kind == TypeKind::timestamp && !cut.is_zero()) {
      cut.microseconds -= place_.zone_offset_seconds * one_second;
      constexpr std::int64_t last_second = INT32_MAX;
      if (cut.microseconds < one_second || cut.microseconds / one_second > last_second) {
        return incorrect(SqlErrorCode::incorrect_value, what, to_string(value));
      }
    }
    return Value(cut);
  }

  SqlResult<Value> time(const Value& value) const {
    if (const auto* span = value.as<Time>()) return Value(span->cut_to(column_.type.scale));
    if (const auto* stamp = value.as<DateTime>()) {
      const std::int64_t in_day =
          stamp->is_zero() ? 0 : stamp->microseconds - stamp->date().days * one_day;
      return Value(Time{in_day, 6}.cut_to(column_.type.scale));
    }
    const std::string text = to_string(value);
    if (const auto span = parse_time(text)) return Value(span->cut_to(column_.type.scale));
    // A number counts as HHMMSS.
    if (const auto number = parse_number<std::uint32_t>(text); number && text.size() <= 7) {
      const auto span = parse_time(
          format("{}:{:02}:{:02}", *number / 10'000, *number / 100 % 100, *number % 100));
      if (span) return Value(span->cut_to(column_.type.scale));
    }
    if (const auto stamp = parse_date_time(text)) return time(Value(*stamp));
    return incorrect(SqlErrorCode::incorrect_value, "time", text);
  }

  const Column& column_;
  const StorePlace& place_;
};

}  // namespace

SqlResult<Value> stored_value(const Value& value, const Column& column, const StorePlace& place) {
  if (value.is_null()) return value;
  return Store(column, place).of(value);
}

NearestValue nearest_value(const Value& value, const Column& column, const StorePlace& place) {
  if (value.is_null()) return {value, {}};
  Store store(column, place);
  auto stored = store.of(value);
  if (stored) return {std::move(*stored), {}};
  return store.nearest(value, stored.error());
}

Value implicit_default(const ColumnType& type) {
  if (is_integer(type.kind))
    return type.is_unsigned ? Value(std::uint64_t{0}) : Value(std::int64_t{0});
  if (type.kind == TypeKind::decimal) return Value(Decimal(false, "0", type.scale));
  if (type.kind == TypeKind::real_float) return Value(static_cast<float>(0));
  if (type.kind == TypeKind::real_double) return Value(static_cast<double>(0));
  if (type.kind == TypeKind::date) return Value(Date{Date::zero});
  if (type.kind == TypeKind::time) return Value(Time{0, static_cast<std::int8_t>(type.scale)});
  if (is_temporal(type.kind))
    return Value(DateTime{DateTime::zero, static_cast<std::int8_t>(type.scale)});
  if (type.kind == TypeKind::binary)
    return Value(Binary{std::string(static_cast<std::size_t>(type.length), '\0')});
  if (is_binary(type.kind)) return Value(Binary{});
  if (type.is_uuid) return Value::text("00000000-0000-0000-0000-000000000000");
  // The first of an ENUM's list is what a NOT NULL column begins with.
  if (type.kind == TypeKind::enumeration) return Value(type.members.front());
  return Value(std::string());
}

Decimal calendar_number(const Value& value) {
  std::string digits;
  for (const char letter : to_string(value)) {
    if ((letter >= '0' && letter <= '9') || letter == '.') digits.push_back(letter);
  }
  const auto number = Decimal::parse(digits);
  LOGQUAKE_CHECK(number.has_value(), "a calendar value is written in digits");
  const auto* time = value.as<Time>();
  return time != nullptr && time->microseconds < 0 ? number->negated() : *number;
}

std::optional<std::uint64_t> positive_id(const Value& value) {
  if (const auto* id = value.as<std::int64_t>()) {
    return *id > 0 ? std::optional(static_cast<std::uint64_t>(*id)) : std::nullopt;
  }
  if (const auto* id = value.as<std::uint64_t>())
    return *id > 0 ? std::optional(*id) : std::nullopt;
  return std::nullopt;
}

Value shown_value(const Value& stored, const ColumnType& type, std::int64_t zone_offset_seconds) {
  const auto* stamp = stored.as<DateTime>();
  if (type.kind != TypeKind::timestamp || stamp == nullptr || stamp->is_zero()) return stored;
  return Value(DateTime{stamp->microseconds + zone_offset_seconds * one_second, stamp->digits});
}

SqlResult<Value> cast(const Value& value, const ColumnType& type) {
  return cast_with_warning(value, type).value;
}

std::size_t character_count(std::string_view text) {
  std::size_t count = 0;
  for (const char letter : text)
    count += (static_cast<unsigned char>(letter) & 0xc0) != 0x80 ? 1 : 0;
  return count;
}

std::size_t character_position(std::string_view text, std::size_t count) {
  std::size_t seen = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if ((static_cast<unsigned char>(text[i]) & 0xc0) == 0x80) continue;
    if (seen++ == count) return i;
  }
  return text.size();
}

Value sent_value(const Value& value, const ColumnType& type) {
  const auto* bits = value.as<std::uint64_t>();
  if (type.kind != TypeKind::bit || bits == nullptr) return value;
  Bytes bytes;
  logquake::append_big_endian(bytes, *bits, static_cast<std::size_t>((type.length + 7) / 8));
  return Value(Binary{std::string(text_of(bytes))});
}

IntegerRange range_of(const ColumnType& type) {
  int bits = 64;
  if (type.kind == TypeKind::tinyint) bits = 8;
  if (type.kind == TypeKind::smallint) bits = 16;
  if (type.kind == TypeKind::mediumint) bits = 24;
  if (type.kind == TypeKind::integer) bits = 32;
  if (type.kind == TypeKind::bit) bits = static_cast<int>(type.length);
  if (type.is_unsigned) return {0, bits == 64 ? UINT64_MAX : (std::uint64_t{1} << bits) - 1};
  const auto most = (std::uint64_t{1} << (bits - 1)) - 1;
  return {-static_cast<std::int64_t>(most) - 1, most};
}

}  // namespace logquake::database
