// Services, jobs and their clients as a part of a kit.
#pragma once

#include <memory>

#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/common/system.h"
#include "scenarios/kafka/world/platform.h"
#include "scenarios/services/plan/apps_plan.h"

namespace logquake::scenario {

std::unique_ptr<Part> apps_family(TableReader& root, const KafkaPlan& kafka,
                                  const NamedHandlers& handlers);

}  // namespace logquake::scenario
