#include "scenarios/effects/ledger/mild_outcomes.h"

#include <algorithm>
#include <set>

namespace logquake::scenario::effects {
namespace {

/// The copy may be in an envelope, also as a JSON text in one field.
bool has_whole_value(const Item& copy, const Item& original) {
  const auto is_kept = [&copy](const auto& field) {
    return !field.first.starts_with("value") ||
           std::ranges::any_of(copy.now(), [&field](const auto& each) {
             const auto& text = each.second;
             return each.first.starts_with("value") &&
                    (text == field.second ||
                     (text.starts_with('{') && text.contains(field.second)));
           });
  };
  const auto is_value = [](const auto& field) { return field.first.starts_with("value"); };
  return std::ranges::any_of(original.now(), is_value) &&
         std::ranges::all_of(original.now(), is_kept);
}

}  // namespace

std::optional<std::vector<Difference>> as_dead_letter(const InputState& state) {
  using enum Difference::Reason;
  if (!std::ranges::all_of(state.outcome, [](const Difference& each) {
        return each.is_lack() || (each.reason == new_place && is_topic(each.place));
      }))
    return std::nullopt;
  for (const auto* copy : state.items) {
    const auto is_original = [copy](const Item* each) {
      return each->deliveries > 0 && has_whole_value(*copy, *each);
    };
    auto outcome = state.outcome;
    if (copy->deliveries > 0 || std::erase(outcome, Difference{new_place, copy->place}) == 0 ||
        std::ranges::none_of(state.items, is_original))
      continue;
    outcome.insert(outcome.begin(), {dead_letter, copy->place});
    return outcome;
  }
  return std::nullopt;
}

// The rows of an order's items have the input's values, and those of a double entry one commit.
bool are_history_rows(const std::vector<Difference>& duplicates, const InputState& state) {
  const auto& place = duplicates.front().place;
  std::multiset<Duration> commits;
  for (const auto* item : state.items) {
    if (item->place == place) commits.insert(item->created());
  }
  const auto is_step = [&state](const Difference& each) {
    const auto& sample = state.input->sample;
    return each.reason == Difference::Reason::extra_item && !sample.body.contains(each.found) &&
           !sample.path.contains(each.found);
  };
  const auto shapes = std::ranges::count_if(state.input->effects, [&place](const Effect& each) {
    return each.place == place && each.is_own() && each.is_checked();
  });
  return place.kind == EffectPlace::Kind::table && shapes > 1 &&
         std::ranges::adjacent_find(commits) == commits.end() &&
         std::ranges::all_of(duplicates, is_step);
}

bool are_counts(const std::vector<Difference>& differences, const Input& input) {
  using enum Difference::Reason;
  const auto is_count = [&input](const Difference& each) {
    if (each.reason == applied_twice) return each.expected == (input.update.empty() ? "1" : "2");
    // A sum over all rows counts things, such as seats, that inputs have taken.
    return (each.reason == too_low || each.reason == too_high) && !each.field.empty() &&
           each.item != any && std::ranges::any_of(input.effects, [&each](const Effect& effect) {
             return effect.place == each.place && effect.field == each.field && effect.by == 1;
           });
  };
  const auto is_elsewhere = [&differences](const Effect& each) {
    return each.is_own() && each.is_checked() && each.prepared == Effect::Prepared::no &&
           each.place != differences.front().place;
  };
  // A count in a topic is the service's output.
  return !is_topic(differences.front().place) && std::ranges::all_of(differences, is_count) &&
         std::ranges::any_of(input.effects, is_elsewhere);
}

}  // namespace logquake::scenario::effects
