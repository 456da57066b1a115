#include "scenarios/kafka/plan/zones.h"

#include <algorithm>

#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/suggested.h"

namespace logquake::scenario {
namespace {

using NodeZones = std::map<std::string, std::string>;

NodeZones read_zone_tables(TableReader& root) {
  NodeZones zones;
  for (auto& table : root.tables("zone")) {
    const auto name = table.required_text("name");
    const auto nodes = table.texts("nodes");
    if (nodes.empty())
      table.fail("nodes", Phrase("expected a list of nodes such as [\"broker-1\"]"));
    for (const auto& node : nodes) {
      if (const auto [known, is_new] = zones.try_emplace(node, name); !is_new)
        table.fail("nodes", Phrase("{} is in zone {} already", node, known->second));
    }
  }
  return zones;
}

/// Returns the brokers' zones, in the order of their first brokers.
std::vector<std::string> place_brokers(const KafkaPlan& plan, std::int64_t count,
                                       NodeZones& zones) {
  std::vector<std::string> names;
  for (int number = 0; const auto& node : Cluster(plan.cluster).broker_nodes()) {
    const auto settings = plan.properties_of_broker(++number);
    if (const auto* rack = settings.find("broker.rack"); rack != nullptr && !rack->value.empty()) {
      zones.try_emplace(node, trimmed_value(rack->value));
    } else if (count > 0) {
      zones.try_emplace(node, numbered_zone(number, count));
    }
    if (zones.contains(node) && !contains(names, zones[node])) names.push_back(zones[node]);
  }
  return names;
}

}  // namespace

std::string numbered_zone(int broker, std::int64_t zones) {
  return format("zone-{}", (broker - 1) % zones + 1);
}

void read_zones(TableReader& root, KafkaPlan& plan) {
  auto zones = read_zone_tables(root);
  if (plan.has_former_defaults) return;
  const auto names = place_brokers(plan, plan.numbered_zones, zones);
  // Other servers are spread over the brokers' zones. A single one stands for one that survives.
  const Cluster cluster(plan.cluster);
  for (const auto& servers :
       {cluster.controller_nodes(), cluster.zookeeper_nodes(), cluster.connect_nodes()}) {
    for (std::size_t at = 0; at < servers.size() && servers.size() > 1 && names.size() > 1; ++at) {
      if (zones.try_emplace(servers[at], names[at % names.size()]).second)
        plan.nodes_in_assumed_zones.insert(servers[at]);
    }
  }
  for (const auto& [node, zone] : zones) plan.zones[zone].push_back(node);
}

void check_zones(const Value& document, const FaultTargets& targets, Problems& problems) {
  const auto* tables = document.find("zone");
  if (tables == nullptr) return;
  std::vector<std::string> names;
  for (const auto& each : targets.nodes) names.push_back(each.node);
  for (const auto& table : tables->elements()) {
    const auto* name = table.find("name");
    const auto* nodes = table.find("nodes");
    if (name == nullptr || nodes == nullptr) continue;
    if (std::ranges::count(targets.nodes, name->text(), &FaultTarget::group) > 0)
      problems.add(name->place,
                   Phrase("zone.name: \"{}\" is a group of nodes already", name->text()));
    for (const auto& node : nodes->elements()) {
      if (!contains(names, node.text()))
        problems.add(node.place, Phrase("zone.nodes: no node \"{}\"{}", node.text(),
                                        suggested(node.text(), names)));
    }
  }
}

std::vector<std::string> quorum_nodes(const ClusterSettings& cluster) {
  const Cluster nodes(cluster);
  if (!cluster.release.features.kraft) return nodes.zookeeper_nodes();
  auto voters = cluster.has_separate_controllers ? nodes.controller_nodes() : nodes.broker_nodes();
  voters.resize(std::min(voters.size(), static_cast<std::size_t>(cluster.controllers)));
  return voters;
}

}  // namespace logquake::scenario
