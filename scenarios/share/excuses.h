// The excuses of share groups. See docs/invariants.md.
#pragma once

#include <array>

#include "harness/scenario/excuse.h"

namespace logquake::scenario::excuses {

inline constexpr Excuse slow_share_poll{
    .name = "share.slow-poll",
    .clause = "K-SHR-3",
    .allowed_by = "share.record.lock.duration.ms",
    .when =
        "locks still expired long after the last fault, because a poll took longer than they last",
    .covers = "the records that wait for that share group",
    .harms = {report::Harm::outage}};

inline constexpr std::array of_share_groups{&slow_share_poll};

}  // namespace logquake::scenario::excuses
