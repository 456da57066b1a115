// Puts nodes into zones: by [[zone]], by broker.rack, or by cluster.zones.
#pragma once

#include "harness/document/table_reader.h"
#include "harness/scenario/fault_targets.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

/// Returns the zone of that broker under cluster.zones.
std::string numbered_zone(int broker, std::int64_t zones);

/// Call it when the servers have been read.
void read_zones(TableReader& root, KafkaPlan& plan);

/// Reports the names in [[zone]] that are no nodes.
void check_zones(const Value& document, const FaultTargets& targets, Problems& problems);

/// Returns the nodes of the KRaft voters or the ZooKeeper servers.
std::vector<std::string> quorum_nodes(const ClusterSettings& cluster);

}  // namespace logquake::scenario
