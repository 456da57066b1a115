// Learns what each input does to the items that its preparation has left in one place.
#include <algorithm>
#include <optional>

#include "app/service_test/learning/references.h"

namespace logquake::scenario::service_test::learning {
namespace {

std::int64_t deletions_of(int number, const EffectPlace& place, const Reference& run) {
  return std::ranges::count_if(run.prepared_items(number, place), [&run](const Item* item) {
    return item->now().empty() && !is_cleaned_up(*item, run.observation);
  });
}

std::optional<Effect> learn_deletions(const EffectPlace& place, const References& runs) {
  std::vector<std::int64_t> counts;
  for (const auto& run : runs) {
    const auto deletes = [&](int number) { return deletions_of(number, place, run) > 0; };
    if (std::ranges::any_of(run.spares, deletes)) return std::nullopt;
    for (const int number : run.numbers) counts.push_back(deletions_of(number, place, run));
  }
  const auto [least, most] = std::ranges::minmax(counts);
  if (most == 0) return std::nullopt;
  return Effect{.place = place,
                .gap = least == most ? Gap::none : Gap::count_varies,
                .prepared = Effect::Prepared::deleted,
                .count = most,
                .is_optional = least != most};
}

/// As when a reservation expires, or a relay marks its outbox row.
bool changes_without_input(const EffectPlace& place, const Reference& run) {
  const auto changes = [&run](const Item* item) {
    return item->now() != run.ownership.as_prepared(*item);
  };
  return std::ranges::any_of(run.spares, [&](int number) {
    return std::ranges::any_of(run.prepared_items(number, place), changes);
  });
}

}  // namespace

std::vector<Effect> learn_prepared_effects(const EffectPlace& place, const References& runs) {
  auto all = learn_own_effects({.place = place, .prepared = Effect::Prepared::changed}, runs);
  if (auto deletions = learn_deletions(place, runs)) all.push_back(*std::move(deletions));
  if (std::ranges::none_of(all, &Effect::is_ignored) &&
      std::ranges::any_of(runs,
                          [&place](const auto& run) { return changes_without_input(place, run); }))
    all.push_back({.place = place,
                   .check = Effect::Check::ignore,
                   .gap = Gap::also_without_input,
                   .prepared = Effect::Prepared::changed});
  return all;
}

}  // namespace logquake::scenario::service_test::learning
