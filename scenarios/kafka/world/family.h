// A subsystem that adds its nodes to a running Kafka platform: Streams, RabbitMQ or services.
#pragma once

#include <memory>

#include "harness/scenario/subsystem.h"
#include "scenarios/kafka/world/platform.h"

namespace logquake::scenario {

class Family : public Subsystem {
 public:
  /// Null where the scenario does not use this system.
  virtual std::unique_ptr<World> build(Platform& platform) const = 0;
};

}  // namespace logquake::scenario
