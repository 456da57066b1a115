// Broken rules that schedulers and their locks can be switched to.
#pragma once

#include <array>

#include "sim/defect.h"

namespace logquake::scheduling {

inline constexpr sim::Defect take_held_lock{
    .name = "lock.take-held-lock",
    .about = "the lock is taken without a look at lock_until",
    .source = "logquake",
    .breaks = "S-INV-40",
    .needs = "two instances"};

inline constexpr sim::Defect release_at_once{.name = "lock.release-at-once",
                                             .about = "a release does not heed lockAtLeastFor",
                                             .source = "logquake",
                                             .breaks = "S-INV-41",
                                             .needs = "short work, and clocks that differ"};

inline constexpr sim::Defect never_expire{
    .name = "lock.never-expire",
    .about = "a lock lasts until it is released, whatever lockAtMostFor says",
    .source = "logquake",
    .breaks = "S-INV-43",
    .needs = "its holder dies"};

inline constexpr sim::Defect never_block{
    .name = "quartz.never-block",
    .about = "a trigger fires although its job is running and may not run twice at once",
    .source = "logquake",
    .breaks = "S-INV-40",
    .needs = "work longer than the period"};

inline constexpr std::array<sim::Defect, 4> scheduling_defects{take_held_lock, release_at_once,
                                                               never_expire, never_block};

}  // namespace logquake::scheduling
