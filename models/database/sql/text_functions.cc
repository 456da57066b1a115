#include "models/database/sql/text_functions.h"

#include <algorithm>

#include "models/database/sql/plain_functions.h"
#include "models/database/values/casts.h"
#include "models/database/values/comparison.h"
#include "models/database/values/conversion.h"
#include "sim/base/ascii.h"

namespace logquake::database {

Value substring(Arguments arguments) {
  const std::string text = to_string(arguments[0]);
  const auto characters = static_cast<std::int64_t>(character_count(text));
  auto start = whole_argument(arguments[1]);
  if (start < 0) start += characters + 1;
  if (start < 1 || start > characters) return Value(std::string());
  std::int64_t length = characters;
  if (arguments.size() == 3) length = whole_argument(arguments[2]);
  if (length < 1) return Value(std::string());
  const auto begin = character_position(text, static_cast<std::size_t>(start - 1));
  const auto end =
      character_position(text, static_cast<std::size_t>(std::min(characters, start - 1 + length)));
  return Value(text.substr(begin, end - begin));
}

Value trimmed(const Value& value) {
  const std::string text = to_string(value);
  const auto first = text.find_first_not_of(' ');
  if (first == std::string::npos) return Value(std::string());
  return Value(text.substr(first, text.find_last_not_of(' ') - first + 1));
}

Value joined_with(Arguments arguments) {
  const std::string separator = to_string(arguments[0]);
  std::string text;
  bool is_first = true;
  for (const Value& value : arguments.subspan(1)) {
    if (value.is_null() || text.size() > longest_value) continue;
    text += (is_first ? "" : separator) + to_string(value);
    is_first = false;
  }
  return Value(std::move(text));
}

Value end_of(Arguments arguments, bool is_right) {
  const std::string text = to_string(arguments[0]);
  const auto all = static_cast<double>(character_count(text));
  const auto count = static_cast<std::size_t>(std::clamp(number_of(arguments[1]), 0.0, all));
  if (!is_right) return Value(text.substr(0, character_position(text, count)));
  return Value(text.substr(character_position(text, static_cast<std::size_t>(all) - count)));
}

std::string replaced(std::string text, const std::string& from, const std::string& to) {
  if (from.empty()) return text;
  std::string result;
  std::size_t copied = 0;
  for (auto at = text.find(from); at != std::string::npos && result.size() <= longest_value;
       at = text.find(from, copied)) {
    result.append(text, copied, at - copied).append(to);
    copied = at + from.size();
  }
  return result.append(text, copied);
}

Value filled(Arguments arguments, bool pads) {
  constexpr auto most = static_cast<double>(longest_value);
  const std::string text = to_string(arguments[0]);
  const double count = std::max(number_of(arguments[1]), 0.0);
  if (count * static_cast<double>(pads ? 1 : std::max<std::size_t>(text.size(), 1)) > most)
    return Value::null();
  const auto wanted = static_cast<std::size_t>(count);
  std::string result;
  if (!pads) {
    for (std::size_t i = 0; i < wanted && !text.empty(); ++i) result += text;
    return Value(std::move(result));
  }
  const std::string filling = arguments.size() == 3 ? to_string(arguments[2]) : " ";
  const std::size_t present = character_count(text);
  if (present >= wanted) return Value(text.substr(0, character_position(text, wanted)));
  if (filling.empty()) return Value(std::string());
  const std::size_t each = std::max<std::size_t>(character_count(filling), 1);
  for (std::size_t length = present; length < wanted && result.size() <= longest_value;
       length += each)
    result += filling;
  return Value(result.substr(0, character_position(result, wanted - present)) + text);
}

bool matches_like(std::string_view text, std::string_view pattern) {
  return matches_pattern(text, pattern, '\\', false);
}

bool matches_pattern(std::string_view text, std::string_view pattern, char escape,
                     bool is_case_sensitive) {
  // Greedy with one point to come back to, so that no pattern takes more than |text| * |pattern|
  // steps.
  const auto same = [is_case_sensitive](char a, char b) {
    return is_case_sensitive ? a == b : to_lower(a) == to_lower(b);
  };
  std::size_t t = 0;
  std::size_t p = 0;
  std::size_t star = std::string_view::npos;
  std::size_t star_text = 0;
  while (t < text.size()) {
    if (p < pattern.size() && pattern[p] == '%') {
      star = p++;
      star_text = t;
      continue;
    }
    if (p < pattern.size() && pattern[p] == '_') {
      ++p;
      t = t + character_position(text.substr(t), 1);
      continue;
    }
    const std::size_t letter = p + 1 < pattern.size() && pattern[p] == escape ? p + 1 : p;
    if (letter < pattern.size() && same(pattern[letter], text[t])) {
      p = letter + 1;
      ++t;
      continue;
    }
    if (star == std::string_view::npos) return false;
    p = star + 1;
    t = ++star_text;
  }
  while (p < pattern.size() && pattern[p] == '%') ++p;
  return p == pattern.size();
}

}  // namespace logquake::database
