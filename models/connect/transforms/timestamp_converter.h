// TimestampConverter: instants between text, numbers and Connect's logical types. Source: C-SMT-2.
#pragma once

#include "models/connect/transforms/transformation.h"

namespace logquake::connect {

TransformationClass timestamp_converter();

}  // namespace logquake::connect
