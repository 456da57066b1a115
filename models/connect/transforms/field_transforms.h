// The transformations that add, take, rename and move fields: ValueToKey, ExtractField, HoistField,
// InsertField, ReplaceField, Flatten, SetSchemaMetadata. Source: C-SMT-2, C-SMT-6.
#pragma once

#include <vector>

#include "models/connect/transforms/transformation.h"

namespace logquake::connect {

std::vector<TransformationClass> field_transformations();

}  // namespace logquake::connect
