// execve: replaces the program, while the loader stays.
#pragma once

#include <array>
#include <string_view>

namespace logquake::loader {

/// The auxiliary vector that the real kernel gave to the loader, by type.
inline std::array<long, 64> host_auxiliary;

std::string_view executable_path();

}  // namespace logquake::loader
