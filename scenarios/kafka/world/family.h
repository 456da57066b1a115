// The released name of Part.
#pragma once

#include "harness/scenario/subsystem.h"
#include "scenarios/common/system.h"
#include "scenarios/kafka/world/platform.h"

namespace logquake::scenario {

using Family = Part;

}  // namespace logquake::scenario
