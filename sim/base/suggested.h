// The text of suggestion(), as a phrase.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/base/phrase.h"

namespace logquake {

Phrase suggested(std::string_view name, const std::vector<std::string>& known,
                 std::size_t most_listed = 24);

}  // namespace logquake
