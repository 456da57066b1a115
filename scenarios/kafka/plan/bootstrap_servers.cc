#include "scenarios/kafka/plan/bootstrap_servers.h"

#include <algorithm>

#include "sim/base/format.h"
#include "sim/base/properties_text.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {

std::vector<sim::Address> bootstrap_servers(const ClusterSettings& settings,
                                            const PlacedText& properties,
                                            const PropertiesText& parsed, const std::string& path,
                                            Problems& problems) {
  const Cluster cluster(settings);
  const auto* entry = parsed.find("bootstrap.servers");
  if (entry == nullptr) return cluster.bootstrap_servers();
  std::vector<sim::Address> servers;
  for (const auto& each : list_value(entry->value)) {
    const auto found = cluster.resolve_brokers(each);
    if (!found) {
      properties.add_notice(
          problems, entry->value_place.offset,
          format("{}: bootstrap.servers: {} is mapped to this scenario's brokers", path, each),
          {.is_informative = true});
      return cluster.bootstrap_servers();
    }
    for (const auto& address : *found) {
      if (std::find(servers.begin(), servers.end(), address) == servers.end())
        servers.push_back(address);
    }
  }
  return servers;
}

std::string addresses_text(const std::vector<sim::Address>& addresses) {
  std::string text;
  for (const auto& address : addresses) text += (text.empty() ? "" : ",") + to_string(address);
  return text;
}

std::optional<std::string> servers_named(const ClusterSettings& cluster, const std::string& named) {
  std::vector<sim::Address> servers;
  for (const auto& each : list_value(named)) {
    const auto found = Cluster(cluster).resolve_brokers(each);
    if (!found) return std::nullopt;
    for (const auto& address : *found) {
      if (std::find(servers.begin(), servers.end(), address) == servers.end())
        servers.push_back(address);
    }
  }
  if (servers.empty()) return std::nullopt;
  return addresses_text(servers);
}

}  // namespace logquake::scenario
