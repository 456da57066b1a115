// The adapter between real Kafka clients and a simulated broker.
#pragma once

#include <memory>

#include "harness/serve/endpoint/door.h"
#include "models/broker/release.h"

namespace logquake::scenario {

/// Advertises and accepts the API versions of `release`, which must be the broker's.
std::unique_ptr<Interpreter> kafka_interpreter_for(kafka::Release release, Advertise advertise);

}  // namespace logquake::scenario
