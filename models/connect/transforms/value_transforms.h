// The transformations that give fields other values: Cast, MaskField. Source: C-SMT-2.
#pragma once

#include <vector>

#include "models/connect/transforms/transformation.h"

namespace logquake::connect {

std::vector<TransformationClass> value_transformations();

}  // namespace logquake::connect
