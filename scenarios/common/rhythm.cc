#include "scenarios/common/rhythm.h"

#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {

Rhythm Rhythm::read(TableReader& parameters) {
  Rhythm rhythm;
  rhythm.after = parameters.duration("after", rhythm.after);
  rhythm.every = parameters.duration("every", rhythm.every, 1us);
  rhythm.count = parameters.integer("count", rhythm.count, 0, 10'000'000);
  return rhythm;
}

std::string for_round(std::string_view text, std::int64_t round) {
  std::string whole;
  for (auto open = text.find("{n"); open != std::string_view::npos; open = text.find("{n")) {
    const auto close = text.find('}', open);
    const auto rest = trimmed_value(text.substr(open + 2, close - open - 2));
    const auto period =
        rest.starts_with('%') ? whole_number_value(rest.substr(1), 1) : std::nullopt;
    const bool is_place = close != std::string_view::npos && (rest.empty() || period);
    whole += text.substr(0, is_place ? open : open + 2);
    if (is_place) whole += std::to_string(period ? (round - 1) % *period + 1 : round);
    text.remove_prefix(is_place ? close + 1 : open + 2);
  }
  return whole + std::string(text);
}

std::string statement_of(const std::string& text, std::int64_t number) {
  std::string statement;
  statement.reserve(text.size() + 16);
  for (std::size_t at = 0; at < text.size();) {
    const auto mark = text.find("{n}", at);
    statement.append(text, at, mark - at);
    if (mark == std::string::npos) break;
    statement += std::to_string(number);
    at = mark + 3;
  }
  return statement;
}

}  // namespace logquake::scenario
