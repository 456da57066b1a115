// K-INV-30 to 32, 85, 86 and K-KR-48.
#pragma once

#include "harness/scenario/checker.h"
#include "models/broker/config.h"

namespace logquake::scenario {

CheckerFactory metadata_is_consistent(const kafka::BrokerConfig& config);

}  // namespace logquake::scenario
