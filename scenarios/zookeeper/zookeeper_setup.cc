#include "scenarios/zookeeper/zookeeper_setup.h"

#include <algorithm>
#include <array>

#include "scenarios/zookeeper/attacks.h"
#include "scenarios/zookeeper/plan/ensemble_reader.h"
#include "scenarios/zookeeper/views/ensemble_monitor.h"
#include "scenarios/zookeeper/wire/zookeeper_door.h"
#include "scenarios/zookeeper/world/zookeeper_world.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

constexpr int most_clients = 50;  // chosen

// What servers state when a crash would hurt: before and after each thing that must be durable.
constexpr std::array<std::string_view, 20> telling_facts{"zookeeper.appended",
                                                         "zookeeper.committed",
                                                         "zookeeper.delivered",
                                                         "zookeeper.epoch-acknowledged",
                                                         "zookeeper.epoch-adopted",
                                                         "zookeeper.epoch-promised",
                                                         "zookeeper.epoch-proposed",
                                                         "zookeeper.leader-established",
                                                         "zookeeper.learner-synchronized",
                                                         "zookeeper.log-synced",
                                                         "zookeeper.looking",
                                                         "zookeeper.new-leader-acked",
                                                         "zookeeper.proposal-acked",
                                                         "zookeeper.proposed",
                                                         "zookeeper.recovered",
                                                         "zookeeper.session-created",
                                                         "zookeeper.session-expired",
                                                         "zookeeper.snapshot-taken",
                                                         "zookeeper.truncated",
                                                         "zookeeper.write-acknowledged"};

}  // namespace

std::vector<std::string> client_nodes(const ZookeeperPlan& plan) {
  std::vector<std::string> nodes;
  for (const auto& workload : plan.workloads) {
    for (int client = 0; client < workload.clients; ++client)
      nodes.push_back(format("client-{}", nodes.size() + 1));
  }
  return nodes;
}

ZookeeperSetup::ZookeeperSetup(TableReader& root) {
  auto read = read_ensemble(root);
  plan_.ensemble = std::move(read.ensemble);
  plan_.settings = std::move(read.settings);
}

std::vector<Choice> ZookeeperSetup::keys() {
  return {{"zookeeper",
           "[zookeeper]: servers, observers, zoo_cfg: the text of a zoo.cfg, or its file"}};
}

void ZookeeperSetup::add_workload(const std::string& type, TableReader& parameters) {
  ClientsPlan plan;
  plan.type = type;
  plan.clients = static_cast<int>(parameters.integer("clients", plan.clients, 1, most_clients));
  plan.client.every = parameters.duration("every", plan.client.every, 1ms);
  plan.client.count = parameters.integer("count", 0, 0, 1'000'000);
  plan.client.session_timeout =
      parameters.duration("session_timeout", plan.client.session_timeout, 1ms);
  const auto chosen = parameters.texts("servers");
  for (const auto& member : plan_.ensemble.members) {
    if (chosen.empty() || std::find(chosen.begin(), chosen.end(), member.node) != chosen.end())
      plan.client.servers.push_back({member.node, plan_.settings.client_port});
  }
  if (plan.client.servers.empty())
    parameters.fail("servers", Phrase("none of them is a server of the ensemble"));
  const auto key = clients_type(type).key;
  if (key == ClientsType::Key::keys) plan.keys = parameters.integer("keys", plan.keys, 1, 1000);
  if (key == ClientsType::Key::hold) plan.hold = parameters.duration("hold", plan.hold, 1ms);
  if (key == ClientsType::Key::sync) plan.sync = parameters.boolean("sync", false);
  plan_.workloads.push_back(std::move(plan));
}

std::vector<CheckerFactory> ZookeeperSetup::checkers() const { return standing_checkers(plan_); }

std::optional<CheckerFactory> ZookeeperSetup::checker(const std::string& name, TableReader&) {
  return asked_checker(plan_, name);
}

FaultTargets ZookeeperSetup::targets() const {
  FaultTargets targets;
  // What has only one copy does not get a new disk.
  std::vector<std::string> spared;
  if (plan_.ensemble.members.size() < 3) spared.emplace_back("wipe_disk");
  for (const auto& member : plan_.ensemble.members)
    targets.nodes.push_back({member.node, "zookeeper", spared});
  // Clients stand outside what is tested: a plan may name them, swarms leave them alone.
  for (const auto& node : client_nodes(plan_))
    targets.nodes.push_back({node, "client", {"network", "crash", "disk", "clock"}});
  targets.roles = {"zk-leader", "zk-follower"};
  targets.max_down["zookeeper"] = std::max(1, plan_.ensemble.most_down());
  if (!plan_.ensemble.is_standalone()) targets.leader_roles = targets.roles;
  if (!plan_.ensemble.is_standalone()) targets.attacks.push_back(zookeeper_sync_attack());
  targets.attacks.push_back({cut_zookeeper_power, 2});
  for (const auto fact : telling_facts) targets.moments.push_back({std::string(fact), "zookeeper"});
  return targets;
}

std::vector<Shrinkable> ZookeeperSetup::shrinkable() {
  using Way = Shrinkable::Way;
  constexpr Duration rare = 10s;  // chosen: everything that one step brings about is over
  const ClientPlan usual;
  return {{.path = "workload.*.every",
           .way = Way::rarer,
           .least = rare.count(),
           .otherwise = usual.every.count()},
          {.path = "workload.*.count", .least = 1, .paced_by = "every"},
          {.path = "workload.*.clients", .least = 1, .otherwise = 2},
          {.path = "workload.*.keys", .least = 1, .otherwise = 5},
          {.path = "zookeeper.servers", .least = 1, .otherwise = 1, .is_premise = true},
          {.path = "zookeeper.observers", .least = 0, .otherwise = 0}};
}

std::vector<Door> ZookeeperSetup::doors() const {
  std::vector<Door> doors;
  for (const auto& member : plan_.ensemble.members)
    doors.push_back(zookeeper_door({member.node, plan_.settings.client_port}));
  return doors;
}

void ZookeeperSetup::add_monitors(sim::Simulation& /*simulation*/, Monitors& monitors) const {
  monitors.push_back(ensemble_monitor());
}

std::unique_ptr<World> ZookeeperSetup::build(sim::Simulation& simulation) const {
  return std::make_unique<ZookeeperWorld>(simulation, plan_);
}

}  // namespace logquake::scenario
