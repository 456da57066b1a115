// A bug that can be switched on, to show that the checker sees it.
#pragma once

#include <array>

#include "sim/defect.h"

namespace counter {

inline constexpr logquake::sim::Defect trust_own_disk{
    .name = "counter.trust-own-disk",
    .about = "a restarted primary trusts its own disk and does not query the replicas",
    .source = "this example",
    .breaks = "R-INV-1",
    .needs = "the primary loses power after both replicas stored a step and before it synced"};

inline constexpr std::array<logquake::sim::Defect, 1> counter_defects{trust_own_disk};

}  // namespace counter
