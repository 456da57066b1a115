// The transformations that say where a record goes, if anywhere: RegexRouter, TimestampRouter,
// Filter. Source: C-SMT-2, C-SMT-5.
#pragma once

#include <vector>

#include "models/connect/transforms/transformation.h"
#include "sim/base/regex.h"

namespace logquake::connect {

std::vector<TransformationClass> routers();

/// C-SMT-5. That all of it matches decides; what is replaced is the first match, which may be less.
Status route_by_regex(std::string& topic, const Regex& regex, std::string_view replacement);

}  // namespace logquake::connect
