// The systems that the kit "services" adds to those of the kit "kafka".
#pragma once

#include <vector>

#include "scenarios/common/system.h"
#include "scenarios/kits/services_kit.h"

namespace logquake::scenario {

std::vector<System> application_systems(const OwnCode& code = {});

}  // namespace logquake::scenario
