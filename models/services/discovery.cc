#include "models/services/discovery.h"

#include <map>
#include <string>
#include <utility>

#include "models/services/facts.h"

namespace logquake::services {

sim::Program registry(DiscoverySettings settings) {
  return [settings](sim::Node& node) {
    std::map<std::string, std::pair<std::string, Instant>>
        leases;     // service and renewal, by instance
    Fields cached;  // services, by instance
    node.spawn("evictions", [&] {
      for (;;) {
        node.sleep_for(settings.evict_every);
        std::erase_if(leases, [&](const auto& lease) {
          // Eureka adds the duration in Lease.renew() and again in Lease.isExpired().
          const bool is_over = node.now() - lease.second.second > 2 * settings.lease;
          if (is_over) node.record(InstanceEvicted{lease.second.first, lease.first}, {});
          return is_over;
        });
      }
    });
    node.spawn("cache", [&] {
      for (;;) {
        node.sleep_for(settings.response_cache);
        cached.clear();
        for (const auto& [instance, lease] : leases) cached[instance] = lease.first;
      }
    });
    serve_http(node, [&](const HttpRequest& request, sim::Connection& connection) {
      for (const auto& [instance, service] : request.fields)
        leases[instance] = {service, node.now()};
      (void)connection.send(HttpResponse{.fields = request.fields.empty() ? cached : Fields()});
    });
    node.exit("cannot listen");
  };
}

void join_discovery(sim::Node& node, const DiscoverySettings& settings, const std::string& service,
                    LoadBalancer& balancer) {
  constexpr Duration patience = 5s;  // eureka.client.eureka-server-connect-timeout-seconds
  balancer.set_directory({});
  node.spawn("fetch registry", [&node, &balancer, every = settings.fetch_every, patience] {
    for (;; node.sleep_for(every)) {
      const auto listed = call_http(node, std::string(discovery_node), {"/eureka/apps"}, patience);
      if (!listed) continue;
      Directory directory;
      for (const auto& [instance, name] : *listed) directory[name].push_back(instance);
      balancer.set_directory(std::move(directory));
    }
  });
  if (service.empty()) return;
  node.spawn("renew lease", [&node, service, every = settings.renew_every, patience] {
    for (;; node.sleep_for(every))
      (void)call_http(node, std::string(discovery_node), {"/eureka/apps", {{node.name(), service}}},
                      patience);
  });
}

}  // namespace logquake::services
