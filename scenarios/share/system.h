// Share groups (KIP-932) as a system of the platform. The brokers always have them, and this adds a workload.
#pragma once

#include "scenarios/common/system.h"

namespace logquake::scenario {

System share_system();

}  // namespace logquake::scenario
