// What a scenario says of single brokers: [[broker]], and the racks of [cluster].
#pragma once

#include "harness/document/table_reader.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

/// Of `cluster`, the table, when the number of its brokers is read.
void read_racks(TableReader& cluster, KafkaPlan& plan);
/// When [cluster] is read.
void read_brokers(TableReader& root, KafkaPlan& plan);

}  // namespace logquake::scenario
