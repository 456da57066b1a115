// Combines the effects of the user's file with those that were just learnt.
#pragma once

#include <vector>

#include "scenarios/effects/plan/observation.h"

namespace logquake::scenario::service_test {

struct MergedEffects {
  std::vector<effects::Effect> all{};
  std::vector<effects::Effect> added{};    // that the file lacks, or has with fewer fields
  std::vector<effects::Effect> dropped{};  // of the file
};

/// `known` has the file's effects, and `plain` is a run of it without faults.
/// Invariants: an effect that holds in that run is never dropped, and the user's marks stay. One that does
/// not hold stays too, so that the test fails, unless `relearns`.
MergedEffects merge_effects(const effects::Input& known, std::vector<effects::Effect> learnt,
                            const effects::Observation& plain, bool relearns);

}  // namespace logquake::scenario::service_test
