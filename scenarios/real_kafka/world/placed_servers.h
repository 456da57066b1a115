// Puts the servers of a scenario with real code on a simulation, with their fault roles and actions.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/common/system.h"
#include "scenarios/real_kafka/world/observer.h"
#include "scenarios/real_kafka/world/real_servers.h"

namespace logquake::scenario::real {

/// What `invoke` calls to make the controller notice at once that a broker is down.
inline constexpr std::string_view unregister_broker_action = "unregister-broker";

struct ServerPlacement {
  const RealPlan& real;
  const SharedSetup& setup;
  const std::vector<ProgramPlan>& programs;  // the user's own, which a connector may call
  std::shared_ptr<const Observations> seen;
  std::shared_ptr<const bool> may_workers_start;
  std::shared_ptr<const std::set<std::string>> fenced_servers;
};

/// Returns the real ones: brokers, workers, or both.
std::vector<std::shared_ptr<RealServers>> place_servers(sim::Simulation& simulation,
                                                        const ServerPlacement& placement);

}  // namespace logquake::scenario::real
