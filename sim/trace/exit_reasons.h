// The value of NodeExited::why that observers tell from a failure.
#pragma once

#include <string_view>

namespace logquake::sim {

inline constexpr std::string_view program_returned = "its program returned";

}  // namespace logquake::sim
