// The instant that does not come, in the kernel's nanoseconds. Internal to sim.
#pragma once

#include <cstdint>
#include <limits>

namespace logquake::sim {

inline constexpr std::int64_t never = std::numeric_limits<std::int64_t>::max();

}  // namespace logquake::sim
