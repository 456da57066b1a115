// The simulated brokers, spoken to in the bytes that real ones are.
#pragma once

#include <functional>

#include "conformance/kafka/platform.h"

namespace logquake::kafka::conformance {

/// Runs `player` beside three brokers and their ZooKeeper. Throws where it does, or never ends.
void play_simulated(const std::function<void(Platform&)>& player);

}  // namespace logquake::kafka::conformance
