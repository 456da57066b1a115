// Tells a fix from a change that only outlasts the faults and the load at hand.
#pragma once

#include <string>
#include <vector>

#include "commands/advise/experiments.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::advice {

struct HarderResult {
  /// "if the faults last ten times as long"; empty if the harm did not come back.
  Phrase returns_if{};
  bool is_complete = true;  // false: a run did not finish, or was beyond the budget
};

/// `changes` end the harm in the witness. Repeats that run with them under harder_scenarios.h, and with
/// rows that are older than the log.
HarderResult harder_trial(Experiments& experiments, const Symptom& target, const Witness& witness,
                          const std::vector<SettingChange>& changes);

}  // namespace logquake::scenario::advice
