#include "sim/base/setting_range.h"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <vector>

#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake {
namespace {

constexpr std::int64_t smallest = std::numeric_limits<std::int64_t>::min();
constexpr std::int64_t largest = std::numeric_limits<std::int64_t>::max();

/// A range, read from its notation.
struct Range {
  std::string_view low;  // empty: no bound
  std::string_view high;
  std::vector<std::string> words;  // empty: any
  bool any_case = false;
  bool not_empty = false;
};

Range range_of(std::string_view text) {
  constexpr std::string_view any_case = "(case insensitive) ";
  constexpr std::string_view dots = ",...";
  Range range;
  if (text.starts_with(any_case)) {
    range.any_case = true;
    text.remove_prefix(any_case.size());
  }
  range.not_empty = text == "non-empty string";
  if (!text.starts_with('[') || !text.ends_with(']')) return range;
  text = text.substr(1, text.size() - 2);
  const auto ellipsis = text.find(dots);
  if (ellipsis == std::string_view::npos) {
    range.words = list_value(text);
    return range;
  }
  range.low = text.substr(0, ellipsis);
  text.remove_prefix(ellipsis + dots.size());
  if (text.starts_with(',')) range.high = text.substr(1);
  return range;
}

struct Bounds {
  std::int64_t low = smallest;
  std::int64_t high = largest;
};

Bounds bounds_of(SettingType type) {
  if (type == SettingType::int16)
    return {std::numeric_limits<std::int16_t>::min(), std::numeric_limits<std::int16_t>::max()};
  if (type == SettingType::int32)
    return {std::numeric_limits<std::int32_t>::min(), std::numeric_limits<std::int32_t>::max()};
  return {};
}

std::optional<std::string> number_complaint(SettingType type, const Range& range,
                                            std::string_view value) {
  const auto read = [type](std::string_view text) {
    return type == SettingType::decimal ? billionths_value(text) : whole_number_value(text);
  };
  const auto types = bounds_of(type);
  const auto found = read(value);
  if (!found || *found < types.low || *found > types.high)
    return format("Not a number of type {}", name_of(type));
  if (!range.low.empty() && *found < read(range.low).value_or(smallest))
    return format("Value must be at least {}", range.low);
  if (!range.high.empty() && *found > read(range.high).value_or(largest))
    return format("Value must be no more than {}", range.high);
  return std::nullopt;
}

std::optional<std::string> word_complaint(const Range& range, const std::string& value) {
  if (range.not_empty && value.empty()) return "String must be non-empty";
  if (range.words.empty()) return std::nullopt;
  const auto is_meant = [&](const std::string& word) {
    return range.any_case ? lower_case(word) == lower_case(value) : word == value;
  };
  if (std::any_of(range.words.begin(), range.words.end(), is_meant)) return std::nullopt;
  return format("String must be one of{}: {}", range.any_case ? " (case insensitive)" : "",
                joined(range.words));
}

}  // namespace

std::string_view name_of(SettingType type) {
  constexpr std::string_view names[] = {"BOOLEAN", "STRING", "SHORT", "INT",     "LONG",
                                        "DOUBLE",  "LIST",   "CLASS", "PASSWORD"};
  return names[static_cast<std::size_t>(type)];
}

std::optional<std::int64_t> billionths_value(std::string_view text) {
  constexpr int digits_behind_point = 9;
  text = trimmed_value(text);
  const bool is_negative = text.starts_with('-');
  if (is_negative || text.starts_with('+')) text.remove_prefix(1);
  std::int64_t exponent = 0;
  if (const auto e = text.find_first_of("eE"); e != std::string_view::npos) {
    const auto written = whole_number_value(text.substr(e + 1), -1000, 1000);
    if (!written) return std::nullopt;
    exponent = *written;
    text = text.substr(0, e);
  }
  const auto point = std::min(text.find('.'), text.size());
  std::string digits(text.substr(0, point));
  if (point < text.size()) digits += text.substr(point + 1);
  if (digits.empty() || digits.find_first_not_of("0123456789") != std::string::npos)
    return std::nullopt;
  // The digits in front of the billionths' point, wherever the exponent has moved it.
  const auto kept = static_cast<std::int64_t>(point) + exponent + digits_behind_point;
  std::int64_t value = 0;
  for (std::int64_t at = 0; at < kept; ++at) {
    const int digit = at < static_cast<std::int64_t>(digits.size())
                          ? digits[static_cast<std::size_t>(at)] - '0'
                          : 0;
    if (value > (largest - digit) / 10) return is_negative ? smallest : largest;
    value = value * 10 + digit;
  }
  return is_negative ? -value : value;
}

std::optional<std::string> complaint_of(SettingType type, std::string_view range_text,
                                        std::string_view value) {
  const auto range = range_of(range_text);
  switch (type) {
    case SettingType::boolean:
      if (boolean_value(value)) return std::nullopt;
      return "Expected value to be either true or false";
    case SettingType::int16:
    case SettingType::int32:
    case SettingType::int64:
    case SettingType::decimal:
      return number_complaint(type, range, value);
    case SettingType::list:
      for (const auto& part : list_value(value)) {
        if (auto complaint = word_complaint(range, part)) return complaint;
      }
      return std::nullopt;
    case SettingType::text:
    case SettingType::klass:
    case SettingType::password:
      return word_complaint(range, std::string(trimmed_value(value)));
  }
  return std::nullopt;
}

}  // namespace logquake
