// Which Kafka release and control plane a [cluster] runs.
#pragma once

#include "scenarios/kafka/plan/cluster_reader.h"

namespace logquake::scenario {

/// After the brokers and their properties are read.
void read_release(TableReader& table, ClusterSettings& cluster);

}  // namespace logquake::scenario
