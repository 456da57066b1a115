// Puts the pipeline together from the shares of all systems.
#pragma once

#include <memory>
#include <set>
#include <span>
#include <string>

#include "scenarios/common/system.h"
#include "scenarios/connect/plan/planned_connectors.h"

namespace logquake::scenario {

std::shared_ptr<const Pipeline> read_pipeline(const KafkaPlan& plan,
                                              const PlannedConnectors& connectors,
                                              const DatabaseTrial& databases,
                                              std::span<const std::unique_ptr<Part>> parts = {});

/// Finds KafkaPlan::groups_read_by_test.
std::set<std::string> groups_read_by_test(const KafkaPlan& plan, const Pipeline& pipeline);

}  // namespace logquake::scenario
