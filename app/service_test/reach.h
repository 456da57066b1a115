// How far a tried sample has come.
#pragma once

#include <map>

#include "scenarios/effects/ledger/ownership.h"

namespace logquake::scenario::service_test {

/// How well each place shows one input: by an item of its own, or only by a change at that time.
using Reach = std::map<effects::EffectPlace, int>;

Reach reach_of(const effects::SentInput& sent, const effects::Ownership& ownership,
               const effects::Observation& observation);
int score_of(const Reach& reach);
/// Whether some place shows which input it was.
bool has_own_item(const Reach& reach);

/// The first input after which a program failed or stopped consuming. The later ones show nothing.
int first_harmful(const effects::Ownership& ownership, const effects::Observation& observation);

}  // namespace logquake::scenario::service_test
