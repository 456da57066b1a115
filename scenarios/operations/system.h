// The workload `operations`: clients that call every operation of an API in random order.
#pragma once

#include "scenarios/common/system.h"

namespace logquake::scenario {

System callers_system();

}  // namespace logquake::scenario
