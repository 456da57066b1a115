// A scenario file, section by section.
#pragma once

#include <cstdint>

#include "harness/scenario/scenario.h"

namespace logquake::scenario {

/// What becomes of troubles that the scenario would meet in every run.
enum class Rehearsal : std::uint8_t { none, told, judged };

/// Whether this [[fault]] table has `branch = true`.
bool is_branch_step(const Value& step);

/// Fills in the scenario from its document; what is wrong goes to `problems`.
void read_sections(Scenario& scenario, const Catalog& catalog, Rehearsal rehearsal,
                   Problems& problems);

}  // namespace logquake::scenario
