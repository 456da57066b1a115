// Functions that look for texts, cut them and spell them otherwise.
#include <algorithm>
#include <array>
#include <charconv>

#include "models/database/sql/plain_functions.h"
#include "models/database/values/conversion.h"
#include "sim/base/ascii.h"
#include "sim/base/bytes.h"
#include "sim/base/format.h"
#include "sim/base/sha1.h"

namespace logquake::database {
namespace {

/// From 1, without regard to case; 0 where it is not there.
Value located(const Value& part, const Value& whole, std::int64_t from) {
  const std::string text = lower_case(to_string(whole));
  if (from < 1 || from > static_cast<std::int64_t>(character_count(text)) + 1)
    return Value::integer(0);
  const auto at = text.find(lower_case(to_string(part)),
                            character_position(text, static_cast<std::size_t>(from - 1)));
  return Value::integer(at == std::string::npos
                            ? 0
                            : static_cast<std::int64_t>(character_count(text.substr(0, at))) + 1);
}

Value substring_index(Arguments given, const SessionView& /*session*/) {
  const std::string text = to_string(given[0]);
  const std::string mark = to_string(given[1]);
  const std::int64_t count = whole_argument(given[2]);
  if (mark.empty() || count == 0) return Value::text("");
  std::vector<std::size_t> places;
  for (auto at = text.find(mark); at != std::string::npos; at = text.find(mark, at + mark.size()))
    places.push_back(at);
  const auto wanted = static_cast<std::size_t>(std::abs(count));
  if (wanted > places.size()) return Value(text);
  return Value(count > 0 ? text.substr(0, places[wanted - 1])
                         : text.substr(places[places.size() - wanted] + mark.size()));
}

Value reversed(Arguments given, const SessionView& /*session*/) {
  const std::string text = to_string(given[0]);
  std::string result(text.size(), ' ');
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t size = character_position(std::string_view(text).substr(at), 1);
    result.replace(text.size() - at - size, size, text, at, size);
    at += size;
  }
  return Value(std::move(result));
}

Value padded_behind(Arguments given, const SessionView& /*session*/) {
  if (whole_argument(given[1]) < 0) return {};
  Value before = filled(given, true);
  const std::string text = to_string(given[0]);
  const auto* whole = before.as<std::string>();
  if (whole == nullptr || whole->size() <= text.size()) return before;
  return Value(text + whole->substr(0, whole->size() - text.size()));
}

Value place_in_set(Arguments given, const SessionView& /*session*/) {
  const std::string list = to_string(given[1]);
  std::int64_t place = 1;
  for (std::size_t at = 0; !list.empty() && at <= list.size(); ++place) {
    const auto end = std::min(list.find(',', at), list.size());
    if (same_name(list.substr(at, end - at), to_string(given[0]))) return Value(place);
    at = end + 1;
  }
  return Value::integer(0);
}

Value in_hex(Arguments given, const SessionView& /*session*/) {
  if (const auto* natural = given[0].as<std::uint64_t>()) return Value(format("{:X}", *natural));
  const auto* exact = given[0].as<Decimal>();
  const auto* whole = given[0].as<std::int64_t>();
  if (exact == nullptr && whole == nullptr)
    return Value(upper_case(to_hex(view_of(to_string(given[0])))));
  return Value(format("{:X}", static_cast<std::uint64_t>(
                                  whole != nullptr ? *whole : exact->to_integer().value_or(-1))));
}

Value from_hex_digits(Arguments given, const SessionView& /*session*/) {
  std::string digits = to_string(given[0]);
  if (digits.size() % 2 == 1) digits.insert(0, 1, '0');
  Binary result;
  for (const char* at = digits.data(); at != digits.data() + digits.size(); at += 2) {
    unsigned byte = 0;
    if (std::from_chars(at, at + 2, byte, 16).ptr != at + 2) return {};
    result.bytes.push_back(static_cast<char>(byte));
  }
  return Value(std::move(result));
}

constexpr auto text_table = std::to_array<PlainFunction>({
    {"ASCII", 1, 1, of_count,
     [](Arguments given, const SessionView&) {
       return Value::integer(static_cast<unsigned char>(to_string(given[0])[0]));
     }},
    {"ELT", 2, any_number, of_text,
     [](Arguments given, const SessionView&) {
       const std::int64_t place = whole_argument(given[0]);
       return place < 1 || place >= std::ssize(given) ? Value()
                                                      : given[static_cast<std::size_t>(place)];
     },
     true},
    {"FIND_IN_SET", 2, 2, of_count, place_in_set},
    {"HEX", 1, 1, of_text, in_hex},
    {"INSTR", 2, 2, of_count,
     [](Arguments given, const SessionView&) { return located(given[1], given[0], 1); }},
    {"LOCATE", 2, 3, of_count,
     [](Arguments given, const SessionView&) {
       return located(given[0], given[1], given.size() == 3 ? whole_argument(given[2]) : 1);
     }},
    {"LTRIM", 1, 1, of_text,
     [](Arguments given, const SessionView&) {
       std::string text = to_string(given[0]);
       return Value(text.erase(0, text.find_first_not_of(' ')));
     }},
    {"MID", 2, 3, of_text, [](Arguments given, const SessionView&) { return substring(given); }},
    {"REVERSE", 1, 1, of_text, reversed},
    {"RPAD", 2, 3, of_text, padded_behind},
    {"RTRIM", 1, 1, of_text,
     [](Arguments given, const SessionView&) {
       std::string text = to_string(given[0]);
       return Value(text.erase(text.find_last_not_of(' ') + 1));
     }},
    {"SHA1", 1, 1, of_text,
     [](Arguments given, const SessionView&) {
       return Value(to_hex(sha1(view_of(to_string(given[0])))));
     }},
    {"SPACE", 1, 1, of_text,
     [](Arguments given, const SessionView&) {
       return filled(std::array{Value::text(" "), given[0]}, false);
     }},
    {"STRCMP", 2, 2, of_count,
     [](Arguments given, const SessionView&) {
       return Value::integer(order_of(Value(to_string(given[0])), Value(to_string(given[1]))));
     }},
    {"SUBSTRING_INDEX", 3, 3, of_text, substring_index},
    {"UNHEX", 1, 1, always<TypeKind::varbinary, 255>, from_hex_digits},
});

}  // namespace

std::span<const PlainFunction> plain_text_functions() { return text_table; }

}  // namespace logquake::database
