// Small services, their jobs and their clients as a system of the platform.
#pragma once

#include "scenarios/common/system.h"
#include "scenarios/services/plan/apps_plan.h"

namespace logquake::scenario {

System services_system(const NamedHandlers& handlers);

}  // namespace logquake::scenario
