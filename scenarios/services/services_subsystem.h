// Services, jobs and their clients as a part of a kit.
#pragma once

#include <memory>

#include "scenarios/kafka/plan/cluster_plan.h"
#include "scenarios/kafka/world/family.h"
#include "scenarios/services/plan/apps_plan.h"

namespace logquake::scenario {

std::unique_ptr<Family> apps_family(TableReader& root, const ClusterPlan& kafka,
                                    const NamedHandlers& handlers);

}  // namespace logquake::scenario
