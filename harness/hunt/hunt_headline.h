// The verdict of a hunt and what happened to the data, as the terminal, the page and CI show it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/hunt/hunt_report.h"

namespace logquake::scenario {

/// "5 passed, 1 violated, 0 crashed, 0 unknown, 0 nondeterministic".
std::string verdict_counts_text(const VerdictCounts& counts);
report::Covers campaign_covers(const Campaign& campaign);

/// The first line is the verdict.
std::vector<std::string> hunt_headline(const HuntReport& report,
                                       std::size_t most_questions = SIZE_MAX);

}  // namespace logquake::scenario
