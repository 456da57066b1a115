// Reads [cluster] and [[topic]], in this order.
#pragma once

#include "harness/document/table_reader.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

void read_cluster(TableReader& root, KafkaPlan& plan);  // [cluster]

void read_topics(TableReader& root, KafkaPlan& plan);  // [[topic]]

}  // namespace logquake::scenario
