#include "app/service_test/failed_inputs.h"

#include <algorithm>

#include "app/service_test/learning/learning.h"
#include "scenarios/effects/ledger/ownership.h"
#include "scenarios/effects/plan/failure_words.h"

namespace logquake::scenario::service_test {
namespace {

bool is_certain(const effects::Effect& effect) {
  return effect.is_own() && effect.is_checked() && !effect.is_optional;
}

/// Whether the input's record there has the value of an earlier one that a program has read.
bool is_verbatim_copy(const effects::EffectPlace& place,
                      const std::vector<const effects::Item*>& items) {
  const auto value_of = [](const effects::Item* item) {
    auto fields = item->now();
    std::erase_if(fields, [](const auto& each) { return !each.first.starts_with("value"); });
    return fields;
  };
  const auto copy = std::ranges::find(items, place, &effects::Item::place);
  return copy != items.end() && std::any_of(items.begin(), copy, [&](const effects::Item* each) {
           return each->deliveries > 0 && value_of(each) == value_of(*copy);
         });
}

}  // namespace

std::optional<report::Difference> failure_value_of(const effects::Input& input) {
  constexpr std::size_t longest = 100;  // a status or a message, and not a document
  auto sample = input.sample.path + input.sample.key + input.sample.body + input.update +
                input.sample.command;
  for (const auto& [name, value] : input.sample.headers) sample += value;
  for (const auto& effect : input.effects) {
    for (const auto& [field, value] : is_certain(effect) ? effect.with : effects::Fields()) {
      if (value.size() <= longest && effects::suggests_failure(value) &&
          sample.find(value) == std::string::npos)
        return report::Difference{.place = effect.place, .field = field, .found = value};
    }
  }
  return std::nullopt;
}

std::optional<effects::EffectPlace> dead_letter_place_of(const effects::Input& input,
                                                         const effects::Observation& calm,
                                                         const effects::Observation& malformed) {
  const bool has_errors = std::ranges::any_of(
      calm.programs, [&calm](const auto& each) { return fails_for_each_input(each.first, calm); });
  // The test itself writes the malformed record to the first topic that is fetched.
  const auto fetch =
      std::ranges::find(calm.steps, effects::Step::Kind::fetch, &effects::Step::kind);
  const effects::Ownership usual(calm, input.effects);
  const effects::Ownership with_malformed(malformed, input.effects);
  for (const auto& effect : input.effects) {
    if (!is_certain(effect)) continue;
    const auto& place = effect.place;
    const bool is_sent_there =
        fetch != calm.steps.end() && effects::is_topic(place) && place.name == fetch->topic;
    const bool gets_malformed =
        !is_sent_there && with_malformed.strays_in(place) > usual.strays_in(place);
    if (effects::suggests_failure(place.name)
            ? gets_malformed || has_errors ||
                  is_verbatim_copy(place, usual.of(calm.sent.back().number))
            : gets_malformed && has_errors)
      return place;
  }
  return std::nullopt;
}

}  // namespace logquake::scenario::service_test
