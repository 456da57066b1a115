// Database servers and their replicas as a system of the platform.
#pragma once

#include "scenarios/common/system.h"

namespace logquake::scenario {

System database_system();

}  // namespace logquake::scenario
