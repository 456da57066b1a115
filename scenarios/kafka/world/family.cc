#include "scenarios/kafka/world/family.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {

std::string machine_name(TableReader& table, std::string_view key) {
  auto name = table.required_text(key);
  constexpr std::string_view legal =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-";
  constexpr std::size_t longest = 40;  // chosen: names of topics and tables are made of it
  if (table.has(key) &&
      (name.empty() || name.size() > longest || name.find_first_not_of(legal) != std::string::npos))
    table.fail_expected(key, format("up to {} letters, digits and '-'", longest));
  return name;
}

void add_bystanders(FaultTargets& targets, const std::string& group, std::size_t count) {
  for (std::size_t number = 1; number <= count; ++number)
    targets.nodes.push_back(
        {format("{}-{}", group, number), group, {"network", "crash", "disk", "clock"}});
}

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

}  // namespace logquake::scenario
