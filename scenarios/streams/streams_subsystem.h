// Kafka Streams applications as a part of a kit.
#pragma once

#include <memory>

#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/common/system.h"
#include "scenarios/kafka/world/platform.h"
#include "scenarios/streams/plan/streams_plan.h"

namespace logquake::scenario {

std::unique_ptr<Part> streams_family(TableReader& root, const KafkaPlan& kafka,
                                     const NamedTopologies& topologies);

}  // namespace logquake::scenario
