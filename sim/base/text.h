// Small work on plain text that every floor needs. How the values of Kafka's settings are read
// stands in setting_values.h.
#pragma once

#include <charconv>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

namespace logquake {

/// The number that the whole text is: `parse_number<int>("-7")`. Nothing where there is a blank, a
/// plus sign or more text, and where the number does not fit.
template <class Number>
std::optional<Number> parse_number(std::string_view text) {
  Number number{};
  const char* const end = text.data() + text.size();
  const auto [stopped, error] = std::from_chars(text.data(), end, number);
  if (error != std::errc() || stopped != end) return std::nullopt;
  return number;
}

/// The same into a variable, which stays as it is where the text is no such number.
template <class Number>
bool read_number(std::string_view text, Number& value) {
  const auto number = parse_number<Number>(text);
  if (number) value = *number;
  return number.has_value();
}

/// "a, b, c".
std::string joined(const std::vector<std::string>& parts, std::string_view between = ", ");

}  // namespace logquake
