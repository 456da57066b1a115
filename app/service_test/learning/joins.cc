// Finds the serial id that ties an item without a marker to its input.
#include <algorithm>
#include <functional>
#include <map>

#include "app/service_test/learning/references.h"
#include "sim/base/ascii.h"

namespace logquake::scenario::service_test::learning {
namespace {

bool is_key_column(const Reference& run, const Item& item, const std::string& field) {
  const auto& keys = run.observation.key_columns;
  return item.place.kind == EffectPlace::Kind::table && keys.contains(item.place.name) &&
         keys.at(item.place.name) == std::vector{field};
}

/// "order_id" names the table "orders".
bool names_source(const std::string& field, const Item& source, const std::string& id) {
  const auto name = lower_case(field.substr(field.rfind('.') + 1));
  return name.size() > 4 &&
         lower_case(source.place.name + id).find(name.substr(0, name.size() - 3)) !=
             std::string::npos;
}

/// The likeliest first. Without faults the serial ids of all tables coincide, so several may fit.
std::multimap<int, Effect, std::greater<>> candidates_for(const Item& stray, const Reference& run) {
  std::multimap<int, Effect, std::greater<>> joins;
  auto sources = run.ownership.of(run.numbers.back());
  std::ranges::copy(run.ownership.prepared_for(run.numbers.back()), std::back_inserter(sources));
  for (const auto& [field, value] : stray.versions.front().fields) {
    if (effects::serial_in(stray, field).empty()) continue;
    for (const auto* source : sources) {
      for (const auto& [id, text] : source->versions.front().fields) {
        if (source->place == stray.place || source->is_secondary ||
            effects::serial_in(*source, id) != effects::serial_in(stray, field))
          continue;
        // A table's own key is more likely drawn from its own sequence, which a rollback shifts.
        const bool is_named = names_source(field, *source, id) && !names_source(field, stray, "");
        if (is_key_column(run, stray, field) && !is_named) continue;
        joins.emplace((is_named ? 2 : 0) + (is_key_column(run, *source, id) ? 1 : 0),
                      Effect{.place = stray.place,
                             .id_field = field,
                             .id_place = source->place,
                             .id_source = id});
      }
    }
  }
  return joins;
}

}  // namespace

std::optional<Effect> find_join(const EffectPlace& place, const References& runs,
                                const std::vector<Effect>& joins) {
  const auto& run = runs.front();
  const auto strays = run.unowned_items(place);
  if (run.ownership.strays_in(place) < std::ssize(run.numbers)) return std::nullopt;
  for (const auto& [rank, join] : candidates_for(*strays.back(), run)) {
    auto rules = joins;
    rules.push_back(join);
    const auto gives_each_input_more = [&](const Reference& before) {
      const Reference after(before.observation, rules);
      return std::ranges::all_of(before.numbers, [&](int number) {
        return after.own_items(number, place).size() > before.own_items(number, place).size();
      });
    };
    if (std::ranges::all_of(runs, gives_each_input_more)) return join;
  }
  return std::nullopt;
}

}  // namespace logquake::scenario::service_test::learning
