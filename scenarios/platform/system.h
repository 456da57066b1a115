// What spans Kafka, the databases and Connect: the operator, the ledger and validation, as a system of the platform.
#pragma once

#include "scenarios/common/system.h"

namespace logquake::scenario {

System operations_system();

/// The systems of the kit "kafka". Each may rely on what the earlier ones have read.
std::vector<System> kafka_systems();

}  // namespace logquake::scenario
