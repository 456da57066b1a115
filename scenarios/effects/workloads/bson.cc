#include "scenarios/effects/workloads/bson.h"

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <chrono>

#include "sim/base/bytes.h"
#include "sim/base/timestamp_text.h"

namespace logquake::scenario::effects::bson {
namespace {

constexpr auto invalid = std::string_view::npos;

std::size_t value_size(Type type, std::string_view rest) {
  const std::size_t stated = number_at(rest, 0);
  switch (type) {
    case Type::undefined:
    case Type::null:
    case Type::min_key:
    case Type::max_key:
      return 0;
    case Type::boolean:
      return 1;
    case Type::int32:
      return 4;
    case Type::real:
    case Type::date:
    case Type::timestamp:
    case Type::int64:
      return 8;
    case Type::object_id:
      return 12;
    case Type::decimal:
      return 16;
    case Type::string:
    case Type::code:
    case Type::symbol:
      return stated == 0 ? invalid : stated + 4;
    case Type::document:
    case Type::array:
    case Type::scoped_code:
      return stated < 5 ? invalid : stated;
    case Type::binary:
      return stated + 5;
    case Type::pointer:
      return stated + 16;
    case Type::regex: {
      const auto end = rest.find('\0', rest.find('\0') + 1);
      return end == invalid ? invalid : end + 1;
    }
    default:
      return invalid;
  }
}

Element take_element(std::string_view& rest) {
  const auto end = rest.find('\0', 1);
  if (end == invalid) return {};
  const auto type = static_cast<Type>(rest[0]);
  const auto name = rest.substr(1, end - 1);
  rest.remove_prefix(end + 1);
  const auto size = value_size(type, rest);
  if (size > rest.size()) return {};
  const Element element{type, name, rest.substr(0, size)};
  rest.remove_prefix(size);
  return element;
}

/// Source: IEEE 754-2008, decimal128 with a binary coefficient.
std::string decimal_digits(std::string_view bytes) {
  const auto top = number_at(bytes, 12);
  const std::string sign = top >> 31U != 0 ? "-" : "";
  const auto special = (top >> 26U) & 31U;
  if (special >= 30) return special == 31 ? "nan" : sign + "inf";
  if (special >= 24) return "0";
  std::array<std::uint64_t, 4> limbs{top & 0x1ffffU, number_at(bytes, 8), number_at(bytes, 4),
                                     number_at(bytes, 0)};
  std::string digits;
  do {
    std::uint64_t carry = 0;
    for (auto& limb : limbs) {
      limb += carry << 32U;
      carry = limb % 10;
      limb /= 10;
    }
    digits.insert(0, 1, static_cast<char>('0' + carry));
  } while (limbs != decltype(limbs){});
  constexpr std::size_t bias = 6176;
  const std::size_t exponent = (top >> 17U) & 0x3fffU;
  if (exponent >= bias) return sign + digits.append(digits == "0" ? 0 : exponent - bias, '0');
  const auto scale = bias - exponent;
  if (digits.size() <= scale) digits.insert(0, scale + 1 - digits.size(), '0');
  return sign + digits.insert(digits.size() - scale, ".");
}

std::string utc_date(std::int64_t millis) {
  namespace chrono = std::chrono;
  // Outside the years 1 to 9999.
  if (millis < -62'135'596'800'000 || millis >= 253'402'300'800'000) return std::to_string(millis);
  const chrono::milliseconds time(millis);
  const auto days = chrono::floor<chrono::days>(time);
  const chrono::year_month_day date{chrono::sys_days(days)};
  const auto rest = (time - days).count();
  return timestamp_text({static_cast<int>(date.year()), static_cast<unsigned>(date.month()),
                         static_cast<unsigned>(date.day()), rest / 3'600'000, rest / 60'000 % 60,
                         rest / 1000 % 60, rest % 1000 * 1'000'000},
                        3);
}

}  // namespace

std::vector<Element> Element::children() const {
  std::vector<Element> all;
  if ((type != Type::document && type != Type::array) || bytes.size() < 5) return all;
  for (auto rest = bytes.substr(4); !rest.starts_with('\0');) {
    all.push_back(take_element(rest));
    if (all.back().type == Type::missing) break;
  }
  return all;
}

Element Element::operator[](std::string_view child) const {
  for (const auto& element : children()) {
    if (element.name == child) return element;
  }
  return {};
}

std::string Element::text() const {
  const auto bits = number_at(bytes, 0, 8);
  switch (type) {
    case Type::real: {
      std::string digits(400, ' ');  // a double has up to 324 decimal places
      return {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(),
                                           std::bit_cast<double>(bits), std::chars_format::fixed)
                                 .ptr};
    }
    case Type::string:
    case Type::code:
    case Type::symbol:
      return std::string(bytes.substr(4, bytes.size() - 5));
    case Type::document:
      return "{}";
    case Type::array:
      return "[]";
    case Type::binary: {
      auto hex = to_hex(view_of(bytes.substr(5)));
      const bool is_uuid = hex.size() == 32 && (bytes[4] == 3 || bytes[4] == 4);
      return is_uuid ? hex.insert(20, "-").insert(16, "-").insert(12, "-").insert(8, "-") : hex;
    }
    case Type::undefined:
    case Type::null:
      return "NULL";
    case Type::boolean:
      return bits != 0 ? "true" : "false";
    case Type::date:
      return utc_date(static_cast<std::int64_t>(bits));
    case Type::regex: {
      auto pattern = "/" + std::string(bytes.substr(0, bytes.size() - 1));
      std::ranges::replace(pattern, '\0', '/');
      return pattern;
    }
    case Type::int32:
      return std::to_string(static_cast<std::int32_t>(bits));
    case Type::int64:
      return std::to_string(static_cast<std::int64_t>(bits));
    case Type::timestamp:
      return std::to_string(bits);
    case Type::decimal:
      return decimal_digits(bytes);
    case Type::min_key:
      return "MinKey";
    case Type::max_key:
      return "MaxKey";
    default:
      return to_hex(view_of(bytes));
  }
}

std::optional<std::map<std::string, std::string>> Element::flattened() const {
  std::map<std::string, std::string> leaves;
  // No recursion, because documents can be deep and a fiber's stack is small.
  for (std::vector<std::pair<std::string, Element>> open{{"", *this}}; !open.empty();) {
    const auto [path, element] = std::move(open.back());
    open.pop_back();
    if (element.type == Type::missing) return std::nullopt;
    const auto below = element.children();
    if (below.empty()) leaves[path] = element.text();
    for (const auto& child : below)
      open.emplace_back((path.empty() ? "" : path + ".") + std::string(child.name), child);
  }
  return leaves;
}

Element first_of(std::string_view document) {
  if (document.size() <= 5) return {};
  document.remove_prefix(4);
  return take_element(document);
}

std::uint64_t number_at(std::string_view bytes, std::size_t at, std::size_t width) {
  std::uint64_t value = 0;
  for (std::size_t index = 0; index < width && at + index < bytes.size(); ++index)
    value |= std::uint64_t{static_cast<unsigned char>(bytes[at + index])} << (8 * index);
  return value;
}

std::string int32(std::uint64_t value) {
  std::string bytes;
  for (const unsigned shift : {0U, 8U, 16U, 24U}) bytes += static_cast<char>(value >> shift);
  return bytes;
}

std::string field(Type type, std::string_view name, std::string_view bytes) {
  return static_cast<char>(type) + std::string(name) + '\0' + std::string(bytes);
}

std::string text_field(std::string_view name, const std::string& text) {
  return field(Type::string, name, int32(text.size() + 1) + text + '\0');
}

std::string document(const std::string& fields) { return int32(fields.size() + 5) + fields + '\0'; }

std::string message(const std::string& fields) {
  const auto rest = int32(1) + int32(0) + int32(op_msg) + int32(0) + '\0' + document(fields);
  return int32(rest.size() + 4) + rest;
}

}  // namespace logquake::scenario::effects::bson
