// The transformations that say where a record goes, if anywhere: RegexRouter, TimestampRouter,
// Filter. Source: C-SMT-2, C-SMT-5.
#pragma once

#include <vector>

#include "models/connect/transforms/transformation.h"

namespace logquake::connect {

std::vector<TransformationClass> routers();

}  // namespace logquake::connect
