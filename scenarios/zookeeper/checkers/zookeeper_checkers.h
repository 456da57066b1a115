// The checkers that watch every ZooKeeper scenario. One table has them all; see
// zookeeper_checkers.cc to add one.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "harness/scenario/checker.h"
#include "harness/scenario/choice.h"
#include "scenarios/zookeeper/plan/zookeeper_plan.h"

namespace logquake::scenario {

/// For lists and suggestions.
std::vector<Choice> zookeeper_checkers();

std::vector<CheckerFactory> standing_checkers(const ZookeeperPlan& plan);

/// The one that an [[expect]] names: it must have seen something to judge.
std::optional<CheckerFactory> asked_checker(const ZookeeperPlan& plan, std::string_view name);

}  // namespace logquake::scenario
