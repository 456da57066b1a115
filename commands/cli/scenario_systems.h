// Which system each library scenario is about.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/catalog.h"

namespace logquake::scenario {

/// The system of scenarios that cannot be read, or that use no plugin of this program.
inline constexpr std::string_view other_system = "Other";

/// "Kafka Connect", judged by the scenario's tables; for a user's plugin, the plugin's name.
std::string system_of(const LibraryScenario& scenario, const Catalog& catalog);

/// Every name that system_of() can return, Kafka first.
std::vector<std::string> system_names(const Catalog& catalog);

}  // namespace logquake::scenario
