// The parts of learning, and the two runs that they share.
#pragma once

#include <optional>
#include <vector>

#include "scenarios/effects/ledger/ownership.h"

namespace logquake::scenario::service_test::learning {

using effects::Effect;
using effects::EffectPlace;
using effects::Fields;
using effects::Gap;
using effects::Item;

struct Reference {
  /// `observation` must outlive it.
  Reference(const effects::Observation& observation, const std::vector<Effect>& joins);

  std::vector<const Item*> own_items(int number, const EffectPlace& place) const;
  std::vector<const Item*> prepared_items(int number, const EffectPlace& place) const;
  /// When a judged run would stop waiting.
  Duration due() const { return observation.sent.back().at + effects::patience; }
  std::vector<const Item*> unowned_items(const EffectPlace& place) const;

  const effects::Observation& observation;
  std::vector<int> numbers;  // of the acknowledged inputs
  std::vector<int> spares;   // of the preparations that got no input
  effects::Ownership ownership;
};

/// Invariant: two, each with an acknowledged input.
using References = std::vector<Reference>;

/// Whether the item was deleted after it had been left alone for long, or later than a judged run waits.
bool is_cleaned_up(const Item& item, const effects::Observation& observation);

/// The serial id by which the items of that place belong to inputs, if they have no marker.
std::optional<Effect> find_join(const EffectPlace& place, const References& runs,
                                const std::vector<Effect>& joins);

/// One for each kind of item that an input leaves there. `base` has the place, the join and the check.
/// With `prepared`, those are the prepared items that it changes.
std::vector<Effect> learn_own_effects(const Effect& base, const References& runs);

/// What an input does to the items that its preparation has left there.
std::vector<Effect> learn_prepared_effects(const EffectPlace& place, const References& runs);

/// Counters, shared cells and items that name no input. `first` is an item of the place, and `own`
/// are all effects of the inputs' own items.
std::vector<Effect> learn_shared_effects(const Item& first, const References& runs,
                                         const std::vector<Effect>& own);

}  // namespace logquake::scenario::service_test::learning
