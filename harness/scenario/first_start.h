// The key `first-start`: whether a run waits for a settled platform before its workload and faults.
// See docs/faults.md.
#pragma once

#include <cstdint>
#include <string_view>

#include "harness/document/table_reader.h"

namespace logquake::scenario {

inline constexpr std::string_view first_start_key = "first-start";
/// With this value a hunt attacks the first start in half of its runs.
inline constexpr std::string_view on_even_seeds = "even-seeds";

void check_first_start(TableReader& root);

/// Writes first-start = false for a scenario whose faults are drawn, unless it has the key or the
/// defaults of 0.6. Every document that is derived from it then waits too. Returns whether it wrote.
bool settle_by_default(Value& document);

/// Whether the run of that seed waits until the platform has settled.
bool settles_first(const Value& document, std::uint64_t seed);
/// Whether the document asks that this seed does not wait.
bool attacks_first_start(const Value& document, std::uint64_t seed);

}  // namespace logquake::scenario
