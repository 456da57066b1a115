// A Kafka platform with its applications, simulated and real.
#pragma once

#include <memory>
#include <vector>

#include "scenarios/kafka/world/family.h"

namespace logquake::scenario {

struct Families {
  std::vector<std::unique_ptr<Family>> all;
  const Family* programs = nullptr;  // two of `all`
  const Family* program_traffic = nullptr;
};

std::unique_ptr<World> services_world(sim::Simulation& simulation, const Setup& kafka,
                                      const Families& families);

}  // namespace logquake::scenario
