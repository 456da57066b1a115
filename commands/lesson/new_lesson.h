// The beginning of a lesson of one's own: a scenario, and a [lesson] to be filled in.
#pragma once

#include <string>
#include <string_view>

namespace logquake::scenario {

/// `scenario` is the text of a file without a [lesson].
std::string new_lesson(std::string_view scenario);

}  // namespace logquake::scenario
