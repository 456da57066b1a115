// Picks the events that led to a harm.
#pragma once

#include <functional>
#include <span>
#include <vector>

#include "harness/account/trouble_tally.h"
#include "reports/judge/main_harms.h"

namespace logquake::scenario {

/// Returns two to four events, or none. They concern the harmed data, and follow the last fault that
/// struck a healthy platform. `was_healthy` tells that for an instant.
std::vector<report::CitedEvent> chain_to(const report::MainHarm& harm,
                                         const report::RunReport& report,
                                         std::span<const AbnormalEvent> events,
                                         const std::function<bool(Instant)>& was_healthy);

}  // namespace logquake::scenario
