// Why a share group loses a record, processes it twice or falls behind. See docs/share-groups.md.
#pragma once

#include <array>

#include "scenarios/common/cause.h"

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

namespace logquake::scenario::causes {

inline constexpr CauseEntry share_redelivery{"share.redelivery", "at-least-once acknowledgements"};
inline constexpr CauseEntry share_lock_expired{"share.lock-expired",
                                               "share.record.lock.duration.ms"};
inline constexpr CauseEntry share_lost_state{"share.lost-state", "a loss in __share_group_state"};
inline constexpr CauseEntry share_offset_reset{"share.offset-reset", "share.auto.offset.reset"};
inline constexpr CauseEntry share_delivery_limit{"share.delivery-limit",
                                                 "share.delivery.count.limit"};
inline constexpr CauseEntry share_rejected{"share.rejected", "a rejected record"};
inline constexpr CauseEntry share_ignored_failure{"share.ignored-failure",
                                                  "an ignored failure of the handler"};

inline constexpr std::array of_share_groups{
    share_redelivery,     share_lock_expired, share_lost_state,     share_offset_reset,
    share_delivery_limit, share_rejected,     share_ignored_failure};

}  // namespace logquake::scenario::causes
