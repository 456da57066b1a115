// Reads [cluster] and [[topic]], in this order.
#pragma once

#include "harness/document/table_reader.h"
#include "scenarios/kafka/plan/cluster_plan.h"

namespace logquake::scenario {

void read_cluster(TableReader& root, const ClusterDraft& plan);  // [cluster]

void read_topics(TableReader& root, const ClusterDraft& plan);  // [[topic]]

}  // namespace logquake::scenario
