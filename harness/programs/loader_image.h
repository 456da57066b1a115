// The loader's executable, embedded so that no installed path is needed.
#pragma once

#include <string_view>

namespace logquake::scenario {

/// Empty on platforms that have no loader.
std::string_view loader_image();

}  // namespace logquake::scenario
