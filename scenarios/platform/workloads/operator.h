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
#include "scenarios/common/plan/kafka_plan.h"
#include "sim/node.h"

namespace logquake::scenario {

/// Works until its node dies; nothing that it does is taken back by a fault, for its machine is
/// spared.
sim::Program operator_at_work(OperatorPlan plan, std::shared_ptr<OperatorProgress> progress);

/// Starts a task on `terminal` that creates the internal topics which the plan's clients need, and
/// commits offset 0 for each group in the topics that exist or that a producer would create. It sets
/// `progress->is_ready` when it is done.
void prepare_coordinators(sim::Node& terminal, const KafkaPlan& plan,
                          const std::shared_ptr<OperatorProgress>& progress,
                          const std::function<bool(const std::string& topic)>& exists);

}  // namespace logquake::scenario
