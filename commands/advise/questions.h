// Runs the alternatives of guessed values, and asks about those that change the verdict.
#pragma once

#include <cstdint>
#include <vector>

#include "commands/advise/experiments.h"
#include "reports/question.h"

namespace logquake::scenario::advice {

/// The worst harm first.
std::vector<report::Question> questions_about(const Scenario& scenario, Experiments& experiments,
                                              std::uint64_t first_seed, std::int64_t seeds);

}  // namespace logquake::scenario::advice
