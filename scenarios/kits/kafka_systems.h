// The systems of the kit "kafka".
#pragma once

#include <vector>

#include "scenarios/platform/system.h"
#include "scenarios/postgres/system.h"
#include "scenarios/share/system.h"

namespace logquake::scenario {

inline std::vector<System> kafka_systems() {
  auto systems = core_systems();
  systems.push_back(postgres_system());
  systems.push_back(share_system());
  return systems;
}

}  // namespace logquake::scenario
