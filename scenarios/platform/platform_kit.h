// A kit that is a list of systems.
#pragma once

#include <memory>
#include <string_view>
#include <vector>

#include "scenarios/common/system.h"

namespace logquake::scenario {

class RealCode;

struct PlatformName {
  std::string_view name;
  std::string_view about;
  std::string_view extends{};  // the kit of the `inherited` systems
  const RealCode* real_code = nullptr;
};

std::unique_ptr<Kit> platform_kit(PlatformName name, std::vector<System> own,
                                  std::vector<System> inherited = {});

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
