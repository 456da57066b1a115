#include "app/service_test/learning/references.h"

#include <algorithm>

namespace logquake::scenario::service_test::learning {
namespace {

std::vector<int> acknowledged_in(const effects::Observation& observation) {
  std::vector<int> numbers;
  for (const auto& sent : observation.sent) {
    if (sent.is_judged && sent.is_acknowledged) numbers.push_back(sent.number);
  }
  return numbers;
}

std::vector<int> spares_in(const effects::Observation& observation) {
  std::vector<int> numbers;
  for (const auto& each : observation.prepared) {
    if (each.number > std::ssize(observation.sent)) numbers.push_back(each.number);
  }
  return numbers;
}

/// An item that changes from the first inputs to the last is no input's own, even if the first created it.
std::vector<Effect> with_totals(std::vector<Effect> rules, const std::vector<int>& numbers,
                                const effects::Observation& observation) {
  if (numbers.size() < 4) return rules;
  const auto third = observation.sent.at(static_cast<std::size_t>(numbers[2]) - 1).at;
  for (const auto& item : observation.items) {
    if (item.versions.size() > numbers.size() / 2 && item.created() < third &&
        item.versions.back().at >= observation.sent.back().at)
      rules.push_back({.place = item.place, .key = item.key});
  }
  return rules;
}

std::vector<const Item*> only_in(const EffectPlace& place, std::vector<const Item*> items) {
  std::erase_if(items, [&place](const Item* item) { return item->place != place; });
  return items;
}

}  // namespace

Reference::Reference(const effects::Observation& seen, const std::vector<Effect>& joins)
    : observation(seen),
      numbers(acknowledged_in(seen)),
      spares(spares_in(seen)),
      ownership(seen, with_totals(joins, numbers, seen)) {}

std::vector<const Item*> Reference::own_items(int number, const EffectPlace& place) const {
  return only_in(place, ownership.of(number));
}

std::vector<const Item*> Reference::prepared_items(int number, const EffectPlace& place) const {
  return only_in(place, ownership.prepared_for(number));
}

std::vector<const Item*> Reference::unowned_items(const EffectPlace& place) const {
  return only_in(place, ownership.unowned());
}

bool is_cleaned_up(const Item& item, const effects::Observation& observation) {
  constexpr Duration rest = 1min;  // chosen: longer than an outbox row usually waits
  if (!item.now().empty() || item.versions.size() < 2 ||
      item.place.kind == EffectPlace::Kind::topic)
    return false;
  const auto deleted = item.versions.back().at;
  const auto written = std::prev(item.versions.end(), 2)->at;
  // A prepared item has only waited for its input.
  const bool is_prepared =
      written >= observation.first_marker() && written < observation.first_input;
  return (deleted - written >= rest && !is_prepared) ||
         deleted > observation.sent.back().at + effects::patience;
}

}  // namespace logquake::scenario::service_test::learning
