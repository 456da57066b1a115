// A kit that is a list of systems.
#pragma once

#include <memory>
#include <vector>

#include "scenarios/common/system.h"

namespace logquake::scenario {

class RealCode;

/// The kit "kafka" with only these systems, which begin with core_systems(). A program links no
/// others. A scenario has its usual fingerprint if they are in the order of scenarios/kits.
std::unique_ptr<Kit> kafka_kit_of(std::vector<System> servers);
/// The same for the kit "services". `real_code` is for the system of real servers.
std::unique_ptr<Kit> services_kit_of(std::vector<System> servers, std::vector<System> applications,
                                     const RealCode* real_code = nullptr);

/// One list of all these systems.
template <class Item>
std::vector<Item> from_all(const std::vector<System>& systems, std::vector<Item> System::*list) {
  std::vector<Item> all;
  for (const auto& system : systems)
    all.insert(all.end(), (system.*list).begin(), (system.*list).end());
  return all;
}

/// Sorted by kind.
std::vector<sim::FactShape> facts_of(const std::vector<System>& systems);

}  // namespace logquake::scenario
