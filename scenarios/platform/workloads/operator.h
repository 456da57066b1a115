// The person at the keyboard: creates topics and posts connectors. Once all has healed, restarts
// what has FAILED, posts again what has gone, has a lost schema history recovered, makes anew what
// has no tasks, ends the database sessions of clients that are gone, and restarts brokers that ail
// and workers that were misled.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/common/operator_plan.h"
#include "sim/node.h"

namespace logquake::scenario {

/// Works until its node dies; nothing that it does is taken back by a fault, for its machine is
/// spared.
sim::Program operator_at_work(OperatorPlan plan, std::shared_ptr<OperatorProgress> progress);

}  // namespace logquake::scenario
