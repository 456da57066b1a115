// What a scenario says about the replicas of its database servers.
#pragma once

#include <string>

#include "harness/scenario/kit.h"
#include "scenarios/platform/plan/kafka_plan.h"

namespace logquake::scenario {

/// [[replica]], once the databases are read.
void read_replicas(TableReader& root, KafkaPlan& plan);

/// The server at which that connector logs in; empty where the plan has no replica, for then a
/// table's name says it.
std::string server_of_connector(const KafkaPlan& plan, const std::string& connector);
/// The route with the servers of its source and its sink.
RowRoute with_servers(RowRoute route, const KafkaPlan& plan);

}  // namespace logquake::scenario
