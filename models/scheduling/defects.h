// Broken rules that schedulers and their locks can be switched to.
#pragma once

#include <array>

#include "sim/defect.h"

namespace logquake::scheduling {

inline constexpr sim::Defect take_held_lock{
    .name = "lock.take-held-lock",
    .about = "the lock is taken without checking lock_until",
    .source = "logquake",
    .breaks = "S-INV-40",
    .needs = "two instances"};

inline constexpr sim::Defect release_at_once{.name = "lock.release-at-once",
                                             .about = "releasing a lock ignores lockAtLeastFor",
                                             .source = "logquake",
                                             .breaks = "S-INV-41",
                                             .needs = "a short job, and clock skew"};

inline constexpr sim::Defect never_expire{
    .name = "lock.never-expire",
    .about = "a lock lasts until it is released, whatever lockAtMostFor says",
    .source = "logquake",
    .breaks = "S-INV-43",
    .needs = "its holder dies"};

inline constexpr sim::Defect never_block{
    .name = "quartz.never-block",
    .about = "a trigger fires although its job is running and disallows concurrent execution",
    .source = "logquake",
    .breaks = "S-INV-40",
    .needs = "a job that runs longer than its period"};

inline constexpr std::array<sim::Defect, 4> scheduling_defects{take_held_lock, release_at_once,
                                                               never_expire, never_block};

}  // namespace logquake::scheduling
