#include "app/service_test/reach.h"

#include <algorithm>

#include "scenarios/effects/plan/failure_words.h"

namespace logquake::scenario::service_test {

using effects::EffectPlace;
using effects::Item;
using effects::Observation;

namespace {

constexpr int points_for_change = 20;
constexpr int points_for_own_item = 25;

}  // namespace

Reach reach_of(const effects::SentInput& sent, const effects::Ownership& ownership,
               const Observation& observation) {
  Reach reach;
  if (!sent.is_acknowledged) return reach;
  const auto next = observation.sent.begin() + sent.number;
  const auto interval = sent.number > 1 ? sent.at - next[-2].at : 0s;
  const auto end =
      next != observation.sent.end() ? next->at : sent.at + std::max<Duration>(interval, 2s);
  const auto add = [&reach](const Item& item, int points) {
    const bool is_log = item.place.kind == EffectPlace::Kind::log;
    // A marker that makes the sample invalid sends it to a dead letter topic, so any other is preferred.
    const bool may_be_error = effects::suggests_failure(item.place.name);
    if (item.place.kind == EffectPlace::Kind::topic_by_key || (is_log && may_be_error)) return;
    reach[item.place] = is_log || item.nature == Item::Nature::read ? 1
                        : may_be_error                              ? points / 5
                                                                    : points;
  };
  for (const auto* item : ownership.unowned()) {
    if (std::ranges::any_of(item->versions,
                            [&](const auto& each) { return each.at >= sent.at && each.at < end; }))
      add(*item, points_for_change);
  }
  for (const auto* item : ownership.of(sent.number)) add(*item, points_for_own_item);
  for (const auto* item : ownership.changed_by(sent.number)) add(*item, points_for_own_item);
  reach.erase({EffectPlace::Kind::topic, sent.topic});
  return reach;
}

int score_of(const Reach& reach) {
  int sum = 0;
  for (const auto& [place, points] : reach) sum += points;
  return sum;
}

bool has_own_item(const Reach& reach) {
  return std::ranges::count(reach, points_for_own_item, &Reach::value_type::second) > 0;
}

int first_harmful(const effects::Ownership& ownership, const Observation& observation) {
  int first = effects::most_inputs;
  for (const auto& sent : observation.sent) {
    const auto waits = [](const Item* item) { return !item->backlog.program.empty(); };
    if (sent.is_judged && std::ranges::any_of(ownership.of(sent.number), waits))
      first = std::min(first, sent.number);
  }
  for (const auto& [name, program] : observation.programs) {
    const auto exit = std::ranges::lower_bound(program.failed_exits, observation.first_input);
    if (exit != program.failed_exits.end())
      first = std::min(
          first, static_cast<int>(std::ranges::count_if(
                     observation.sent, [&exit](const auto& each) { return each.at <= *exit; })));
  }
  return first;
}

}  // namespace logquake::scenario::service_test
