// What a scenario says of single brokers: [[broker]], and the racks of [cluster].
#pragma once

#include "harness/document/table_reader.h"
#include "scenarios/kafka/plan/cluster_plan.h"

namespace logquake::scenario {

/// Of `cluster`, the table, when the number of its brokers is read.
void read_racks(TableReader& cluster, const ClusterDraft& plan);
/// When [cluster] is read.
void read_brokers(TableReader& root, const ClusterDraft& plan);

}  // namespace logquake::scenario
