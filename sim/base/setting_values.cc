#include "sim/base/setting_values.h"

#include <algorithm>
#include <charconv>

#include "sim/base/ascii.h"

namespace logquake {

std::string_view trimmed_value(std::string_view text) {
  const auto is_blank = [](char c) { return static_cast<unsigned char>(c) <= ' '; };
  while (!text.empty() && is_blank(text.front())) text.remove_prefix(1);
  while (!text.empty() && is_blank(text.back())) text.remove_suffix(1);
  return text;
}

std::optional<bool> boolean_value(std::string_view text) {
  const auto value = lower_case(trimmed_value(text));
  if (value == "true") return true;
  if (value == "false") return false;
  return std::nullopt;
}

std::optional<std::int64_t> whole_number_value(std::string_view text, std::int64_t low,
                                               std::int64_t high) {
  text = trimmed_value(text);
  if (text.starts_with('+')) {
    text.remove_prefix(1);
    if (text.starts_with('-')) return std::nullopt;
  }
  std::int64_t value = 0;
  const auto* const end = text.data() + text.size();
  const auto [stopped, error] = std::from_chars(text.data(), end, value);
  if (error != std::errc() || stopped != end || value < low || value > high) return std::nullopt;
  return value;
}

std::vector<std::string> list_value(std::string_view text) {
  std::vector<std::string> parts;
  text = trimmed_value(text);
  if (text.empty()) return parts;
  for (std::size_t begin = 0; begin <= text.size();) {
    const auto comma = std::min(text.find(',', begin), text.size());
    parts.emplace_back(trimmed_value(text.substr(begin, comma - begin)));
    begin = comma + 1;
  }
  return parts;
}

}  // namespace logquake
