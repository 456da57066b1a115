// Joins the inputs of the command line with those that the effects file has already.
#pragma once

#include <string>
#include <vector>

#include "scenarios/effects/plan/effects_plan.h"

namespace logquake::scenario::service_test {

/// Whether both send the same first message.
bool has_same_sample(const effects::Input& left, const effects::Input& right);

/// Returns `known` with its effects, followed by what is new in `given`. With `relearns`, a known input
/// that is not given is removed, and `remarks` names it.
std::vector<effects::Input> joined_inputs(std::vector<effects::Input> known,
                                          std::vector<effects::Input> given, bool relearns,
                                          std::vector<std::string>& remarks);

/// Gives each input that `known` checks the effects that it has there. What a changed service has just
/// shown must not weaken them in the file.
void restore_effects(const std::vector<effects::Input>& known, std::vector<effects::Input>& inputs);

}  // namespace logquake::scenario::service_test
