// A registry of instances in the manner of Eureka: leases, and caches on both sides. A dead instance
// is called for as long as all of them together last.
#pragma once

#include <string>
#include <string_view>

#include "models/services/http.h"
#include "sim/node.h"

namespace logquake::services {

inline constexpr std::string_view discovery_node = "discovery-1";

/// The defaults are those of Spring Cloud Netflix.
struct DiscoverySettings {
  Duration renew_every = 30s;
  Duration lease = 90s;
  Duration evict_every = 60s;
  Duration response_cache = 30s;
  Duration fetch_every = 30s;
};

sim::Program registry(DiscoverySettings settings);

/// Starts tasks that keep the balancer's directory, and the lease of this machine where it is an
/// instance of `service`. The balancer must live as long as the process.
void join_discovery(sim::Node& node, const DiscoverySettings& settings, const std::string& service,
                    LoadBalancer& balancer);

}  // namespace logquake::services
