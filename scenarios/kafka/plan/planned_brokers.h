// The settings that the brokers of a plan have in common.
#pragma once

#include "models/broker/config.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

kafka::BrokerConfig brokers_of(const KafkaPlan& plan);
/// No committed offset may expire sooner than this; zero where the brokers differ.
Duration least_offsets_retention(const KafkaPlan& plan);

}  // namespace logquake::scenario
