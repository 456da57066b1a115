// execve: replaces the program, while the loader stays.
#pragma once

#include <array>

namespace logquake::loader {

/// The auxiliary vector that the real kernel gave to the loader, by type.
inline std::array<long, 64> host_auxiliary;

}  // namespace logquake::loader
