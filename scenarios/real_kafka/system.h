// Kafka's real brokers and Connect workers in place of their models. See docs/real-kafka.md.
#pragma once

#include "harness/run/real_code.h"
#include "scenarios/common/system.h"

namespace logquake::scenario {

/// It must be the last of a kit's systems.
System real_servers_system();
const RealCode& real_kafka();

}  // namespace logquake::scenario
