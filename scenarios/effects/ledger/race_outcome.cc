#include "scenarios/effects/ledger/race_outcome.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "harness/document/patterns.h"
#include "scenarios/effects/ledger/acceptance.h"
#include "scenarios/effects/ledger/ownership.h"
#include "sim/base/contains.h"

namespace logquake::scenario::effects {
namespace {

std::vector<Effect> effects_of_race(const EffectsPlan& plan) {
  auto all = plan.inputs.back().effects;
  for (const auto& effect : plan.race->second.effects) add_once(all, effect);
  return all;
}

/// What learning has said about the items of one place.
class PlaceRules {
 public:
  PlaceRules(const EffectPlace& place, const std::vector<Effect>& all) {
    std::ranges::copy_if(all, std::back_inserter(effects_), [&place](const Effect& each) {
      return each.place == place && each.is_own();
    });
  }

  bool compares(const Item& item) const {
    const auto ignores_all = [](const Effect& each) {
      return each.is_ignored() && each.with.empty();
    };
    return !item.now().empty() && !item.is_secondary && !item.expires_soon &&
           item.nature != Item::Nature::read && std::ranges::none_of(effects_, ignores_all) &&
           (item.place.kind != EffectPlace::Kind::log || !effects_.empty());
  }

  /// A second PUT changes nothing, and a second record does only where the race says so.
  bool counts(const Item& item) const { return is_topic(item.place) || !may_repeat(); }

  bool may_repeat() const {
    return std::ranges::count(effects_, Effect::Check::may_repeat, &Effect::check) > 0;
  }

  /// A field that learning has not seen, as in a rejection, may be an id or a time if it has a digit.
  Fields steady_fields(const Item& item) const {
    auto fields = comparable(item.now(), 0);
    std::erase_if(fields, [this](const auto& field) {
      const auto varies = [&field](const Effect& each) {
        return contains(each.varies, field.first);
      };
      const auto is_known = [&field](const Effect& each) {
        return each.with.contains(field.first) || each.one_of.contains(field.first) ||
               each.by_marker.contains(field.first);
      };
      if (std::ranges::any_of(effects_, varies)) return true;
      auto text = field.first + " " + field.second;
      for (const int number : markers_in(text))
        text = config::replaced(text, marker_of(number), "");
      return std::ranges::none_of(effects_, is_known) && config::has_match(text, R"(\d)");
    });
    return fields;
  }

 private:
  std::vector<Effect> effects_;
};

/// The value of one item's number, or the change of a sum.
Effect number_of(const Effect& counter, const Observation& observation,
                 const Ownership& ownership) {
  Effect number{.place = counter.place, .count = 0, .key = counter.key, .field = counter.field};
  const auto item = std::ranges::find_if(observation.items, [&counter](const Item& each) {
    return each.place == counter.place && each.key == counter.key && !counter.field.empty();
  });
  if (item == observation.items.end()) {
    number.with["change"] = amount_text(ownership.change_of(counter));
  } else {
    number.with["value"] = value_in(item->now(), counter.field);
  }
  return number;
}

bool is_number(const Effect& item) { return item.count == 0; }

void compare_numbers(const RaceOutcome& serial, const RaceOutcome& found,
                     std::vector<Difference>& differences) {
  for (const auto& own : found.items) {
    const auto other = std::ranges::find_if(serial.items, [&own](const Effect& each) {
      return is_number(each) &&
             std::tie(each.place, each.key, each.field) == std::tie(own.place, own.key, own.field);
    });
    if (!is_number(own) || other == serial.items.end() || other->with == own.with ||
        other->with.empty())
      continue;
    const auto& [name, value] = *own.with.begin();
    differences.push_back(
        {name == "value" ? Difference::Reason::changed : Difference::Reason::too_low, own.place,
         own.field, other->with.begin()->second, value, own.key});
  }
}

void compare_place(const EffectPlace& place, const RaceOutcome& serial, const RaceOutcome& found,
                   std::vector<Difference>& differences) {
  std::map<Fields, std::int64_t> surplus;
  const auto count = [&](const RaceOutcome& outcome, int sign) {
    std::int64_t total = 0;
    for (const auto& item : outcome.items) {
      if (item.place != place || is_number(item)) continue;
      surplus[item.with] += sign * item.count;
      total += item.count;
    }
    return total;
  };
  const auto expected = count(serial, -1);
  const auto total = count(found, 1);
  if (total != expected)
    return differences.push_back(
        {total > expected ? Difference::Reason::too_many : Difference::Reason::too_few, place, "",
         std::to_string(expected), std::to_string(total)});
  const auto [lacking, extra] =
      std::ranges::minmax_element(surplus, {}, [](const auto& each) { return each.second; });
  if (surplus.empty() || extra->second == 0) return;
  for (const auto* fields : {&extra->first, &lacking->first}) {
    for (const auto& [field, ignored] : *fields) {
      const auto wanted = value_in(lacking->first, field);
      if (const auto value = value_in(extra->first, field); value != wanted)
        add_once(differences, {Difference::Reason::other_value, place, field, wanted, value});
    }
  }
}

std::vector<Difference> differences_between(const RaceOutcome& serial, const RaceOutcome& found) {
  std::set<EffectPlace> places;
  for (const auto* outcome : {&serial, &found}) {
    for (const auto& item : outcome->items) places.insert(item.place);
  }
  std::vector<Difference> differences;
  compare_numbers(serial, found, differences);
  for (const auto& place : places) compare_place(place, serial, found, differences);
  return differences;
}

/// With one of each record that may repeat.
RaceOutcome without_repeats(RaceOutcome outcome) {
  for (auto& item : outcome.items) {
    if (item.check == Effect::Check::may_repeat) item.count = 1;
  }
  return outcome;
}

std::vector<Difference> fewest_differences(const Race& race, const RaceOutcome& found,
                                           bool counts_repeats) {
  // An order that acknowledges the same inputs explains most, and then the one with fewest differences.
  std::map<std::pair<bool, std::size_t>, std::vector<Difference>> ranked;
  for (const auto& serial : race.serial) {
    auto differences = counts_repeats
                           ? differences_between(serial, found)
                           : differences_between(without_repeats(serial), without_repeats(found));
    const bool refuses = (found.acknowledges_first && !serial.acknowledges_first) ||
                         (found.acknowledges_second && !serial.acknowledges_second);
    if (differences.empty() && (!refuses || found.items.empty())) return {};
    const std::pair rank(refuses, differences.size());
    if (differences.empty())
      differences.push_back({Difference::Reason::acknowledged, found.items.front().place});
    ranked.try_emplace(rank, std::move(differences));
  }
  return ranked.empty() ? std::vector<Difference>() : ranked.begin()->second;
}

}  // namespace

RaceOutcome race_outcome_of(const EffectsPlan& plan, const Observation& observation) {
  const auto all = effects_of_race(plan);
  const Ownership ownership(observation, all);
  const auto& raced = observation.raced;
  std::vector<const Item*> items;
  for (const int number : {raced.first, raced.second}) {
    for (const auto* item : ownership.of(number)) add_once(items, item);
    for (const auto* item : ownership.prepared_for(number)) add_once(items, item);
  }
  std::map<std::pair<EffectPlace, Fields>, Effect> kinds;
  for (const auto* item : items) {
    const PlaceRules rules(item->place, all);
    if (!rules.compares(*item) || is_input_topic(plan.inputs.back(), item->place) ||
        is_input_topic(plan.race->second, item->place))
      continue;
    const auto fields = rules.steady_fields(*item);
    const Effect first{
        .place = item->place,
        .check = rules.may_repeat() ? Effect::Check::may_repeat : Effect::Check::once,
        .with = fields};
    const auto [kind, is_new] = kinds.try_emplace({item->place, fields}, first);
    if (!is_new && rules.counts(*item)) ++kind->second.count;
  }
  RaceOutcome outcome{raced.is_first_acknowledged, raced.is_second_acknowledged};
  for (auto& [name, kind] : kinds) outcome.items.push_back(std::move(kind));
  for (const auto& effect : all) {
    if (effect.is_counter() && effect.check == Effect::Check::once)
      add_once(outcome.items, number_of(effect, observation, ownership));
  }
  return outcome;
}

bool has_late_counter(const EffectsPlan& plan, const Observation& observation) {
  const auto is_late_for = [&](const SentInput& sent) {
    const auto is_prompt = [&sent](const Item::Version& each) {
      return each.at >= sent.at && each.at < sent.at + 1s;
    };
    const auto is_late = [&](const Effect& effect) {
      return effect.is_counter() && effect.check == Effect::Check::once &&
             std::ranges::none_of(observation.items, [&](const Item& item) {
               return item.place == effect.place && std::ranges::any_of(item.versions, is_prompt);
             });
    };
    return sent.is_acknowledged && sent.input + 1 == std::ssize(plan.inputs) &&
           &sent != &observation.sent.back() &&
           std::ranges::any_of(plan.inputs.back().effects, is_late);
  };
  return std::ranges::any_of(observation.sent, is_late_for);
}

std::optional<report::Deviation> race_deviation(const EffectsPlan& plan, const RaceOutcome& found) {
  using Kind = report::Deviation::Kind;
  report::Deviation deviation{.kind = Kind::race,
                              .input = plan.inputs.back().title(),
                              .differences = fewest_differences(*plan.race, found, true)};
  if (deviation.differences.empty()) return std::nullopt;
  if (!plan.race->counts_repeats && fewest_differences(*plan.race, found, false).empty())
    deviation.kind = Kind::repeated;
  if (not_accepted(deviation.differences, deviation.input, plan.accepted, true).empty())
    deviation.kind = Kind::other_outcome;
  return deviation;
}

}  // namespace logquake::scenario::effects
