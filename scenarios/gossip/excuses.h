// The excuses of gossip. See docs/invariants.md.
#pragma once

#include <array>

#include "harness/scenario/excuse.h"

namespace logquake::scenario::excuses {

using report::Harm;

inline constexpr Excuse lost_rumour{.name = "gossip.lost-rumour",
                                    .clause = "G-INV-1",
                                    .allowed_by = "a damaged disk or a node that never comes back",
                                    .when = "no remaining node knows a rumour",
                                    .covers = "those rumours",
                                    .harms = {Harm::loss}};
inline constexpr Excuse damaged_gossip_disk{
    .name = "gossip.damaged-disk",
    .clause = "G-INV-2",
    .allowed_by = "a damaged disk",
    .when = "a node started with a damaged disk",
    .covers = "rumours that it had acknowledged and no longer knows",
    .harms = {Harm::loss}};

inline constexpr std::array of_gossip{&lost_rumour, &damaged_gossip_disk};

}  // namespace logquake::scenario::excuses
