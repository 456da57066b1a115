// The settings that the brokers of a plan have in common.
#pragma once

#include "models/broker/config.h"
#include "scenarios/kafka/plan/cluster_plan.h"

namespace logquake::scenario {

kafka::BrokerConfig brokers_of(const ClusterPlan& plan);
/// No committed offset may expire sooner than this; zero where the brokers differ.
Duration least_offsets_retention(const ClusterPlan& plan);

}  // namespace logquake::scenario
