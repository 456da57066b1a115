// How Kafka reads the values of its settings. Source: ConfigDef.parseType of Apache Kafka 3.7.0.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace logquake {

/// Without the blanks and control characters at both ends, as Java's String.trim().
std::string_view trimmed_value(std::string_view text);

/// BOOLEAN: true or false in capital or small letters, blanks around it; nothing else, so no `yes`.
std::optional<bool> boolean_value(std::string_view text);

/// A whole number in decimal digits with an optional sign, blanks around it, from `low` to `high`.
std::optional<std::int64_t> whole_number_value(
    std::string_view text, std::int64_t low = std::numeric_limits<std::int64_t>::min(),
    std::int64_t high = std::numeric_limits<std::int64_t>::max());

/// SHORT, INT and LONG: `number_value<std::int32_t>(" 8 ")`.
template <class Number>
std::optional<Number> number_value(std::string_view text) {
  const auto value = whole_number_value(text, std::numeric_limits<Number>::min(),
                                        std::numeric_limits<Number>::max());
  if (!value) return std::nullopt;
  return static_cast<Number>(*value);
}

/// LIST: "a, b ,c" as its parts without blanks; none for blank text. "a,,b" has an empty part.
std::vector<std::string> list_value(std::string_view text);

}  // namespace logquake
