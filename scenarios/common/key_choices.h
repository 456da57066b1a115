// One key of a scenario's table, told by its kind: for the lists from which pages and suggestions
// are made.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "harness/scenario/choice.h"
#include "sim/base/time.h"

namespace logquake::scenario {

inline constexpr std::string_view needed_key = "required";

/// `otherwise` is what counts where the key is missing.
KeyChoice text_key(std::string name, std::string_view otherwise, std::string about);
/// A text that may stand in a file of its own.
KeyChoice file_key(std::string name, std::string about);
KeyChoice number_key(std::string name, std::int64_t low, std::int64_t high, std::string otherwise,
                     std::string about);
KeyChoice duration_key(std::string name, Duration otherwise, std::string about);
KeyChoice boolean_key(std::string name, bool otherwise, std::string about);

}  // namespace logquake::scenario
