// The duration in an offset reset policy such as by_duration:PT1H (KIP-1106).
#pragma once

#include <optional>
#include <string_view>

#include "sim/base/time.h"

namespace logquake::kafka {

/// Reads days, hours, minutes and whole seconds. Returns nothing for any other policy.
std::optional<Duration> duration_of_reset(std::string_view policy);

}  // namespace logquake::kafka
