// Puts the pipeline together from the shares of all systems.
#pragma once

#include <memory>
#include <span>

#include "scenarios/common/system.h"
#include "scenarios/connect/plan/planned_connectors.h"

namespace logquake::scenario {

std::shared_ptr<const Pipeline> read_pipeline(const KafkaPlan& plan,
                                              const PlannedConnectors& connectors,
                                              const DatabaseTrial& databases,
                                              std::span<const std::unique_ptr<Part>> parts = {});

}  // namespace logquake::scenario
