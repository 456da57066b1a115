// Brokers, topics, producers and consumers as a part of a kit.
#pragma once

#include <memory>

#include "harness/scenario/subsystem.h"
#include "scenarios/common/database_users.h"
#include "scenarios/kafka/plan/cluster_plan.h"

namespace logquake::scenario {

/// The whole plan and `users` must outlive it.
std::unique_ptr<Subsystem> kafka_subsystem(const ClusterDraft& plan, DatabaseUsers& users);

}  // namespace logquake::scenario
