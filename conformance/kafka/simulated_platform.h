// The simulated brokers, spoken to in the bytes that real ones are.
#pragma once

#include <functional>

#include "conformance/kafka/plan.h"
#include "conformance/kafka/platform.h"

namespace logquake::kafka::conformance {

/// Runs `player` beside three brokers of the plan's version. Throws where it does, or never ends.
void play_simulated(const Plan& plan, const std::function<void(Platform&)>& player);

}  // namespace logquake::kafka::conformance
