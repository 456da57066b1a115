// The transformations of headers: InsertHeader, HeaderFrom, DropHeaders. Source: C-SMT-2.
#pragma once

#include <vector>

#include "models/connect/transforms/transformation.h"

namespace logquake::connect {

std::vector<TransformationClass> header_transformations();

}  // namespace logquake::connect
