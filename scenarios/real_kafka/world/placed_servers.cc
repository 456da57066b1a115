#include "scenarios/real_kafka/world/placed_servers.h"

#include <utility>

#include "models/connect/worker/worker.h"
#include "models/protocol/wire/primitives.h"
#include "scenarios/common/nodes.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "scenarios/real_kafka/plan/launches.h"
#include "scenarios/real_kafka/world/broker_messages.h"
#include "scenarios/real_kafka/world/broker_port.h"
#include "scenarios/real_kafka/world/rest_port.h"
#include "scenarios/user_programs/workloads/stream_bytes.h"
#include "sim/injector.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::real {
namespace {

/// UnregisterBroker version 0, which no model has a codec for.
std::string unregister_request(kafka::BrokerId broker) {
  constexpr int key = 64;
  Bytes frame;
  // Length, key, version, correlation id, an empty client id, no tags, the broker, no tags.
  for (const auto& [value, bytes] :
       {std::pair(16, 4), {key, 2}, {0, 2}, {0, 4}, {0, 2}, {0, 1}, {broker.value(), 4}, {0, 1}})
    append_big_endian(frame, static_cast<std::size_t>(value), static_cast<std::size_t>(bytes));
  return std::string(logquake::text_of(frame));
}

// Only the active controller obeys. A broker that is running would never register again.
Status unregister_broker(sim::Simulation& simulation, const ClusterSettings& cluster,
                         std::string_view name) {
  const auto nodes = simulation.injector().resolve(std::string(name));
  const auto broker =
      nodes.size() == 1 ? broker_of_node(simulation.node(nodes.front()).name()) : std::nullopt;
  if (!broker) return Error{ErrorCode::not_found, format("\"{}\" is no broker", name)};
  if (simulation.state_of(nodes.front()) != sim::Simulation::NodeState::down)
    return Error{ErrorCode::unreachable, format("{} is not down", name)};
  auto& client = simulation.node(observer_node);
  for (const auto& [id, voter] : voters_of(cluster)) {
    client.spawn("unregister", [&client, voter = voter, broker] {
      auto connection = client.connect({voter, controller_port}, 1s);
      if (connection && connection->send(StreamBytes{unregister_request(*broker)}))
        (void)connection->receive(5s);
    });
  }
  return {};
}

std::shared_ptr<RealServers> place_real_brokers(sim::Simulation& simulation,
                                                const ServerPlacement& placement,
                                                std::shared_ptr<kafka::RequestFaults> faults) {
  const auto& plan = placement.setup.plan;
  const auto brokers =
      std::make_shared<RealServers>(simulation, kafka_programs(placement.real, plan),
                                    std::vector<ProgramPlan>(), std::vector<Door>());
  const auto traffic =
      std::make_shared<BrokerTraffic>(BrokerTraffic{plan.cluster.release,
                                                    {placement.seen, &placement.seen->cluster},
                                                    std::move(faults),
                                                    !placement.real.replays_old_journal});
  brokers->context().server_protocol = [traffic, is_old = placement.real.replays_old_journal](
                                           sim::Node& node, std::uint16_t port,
                                           const std::string& peer) {
    if (port == controller_port) return is_old ? nullptr : quorum_port();
    return broker_port(traffic, node.name(), peer);
  };
  brokers->place(nullptr);
  auto& injector = simulation.injector();
  injector.add_action(std::string(stop_broker_action),
                      [&simulation, brokers](std::string_view broker) {
                        const auto nodes = simulation.injector().resolve(std::string(broker));
                        if (nodes.size() == 1) broker = simulation.node(nodes.front()).name();
                        return brokers->stop(broker);
                      });
  injector.add_action(std::string(reconfigure_broker_action),
                      std::bind_front(&RealServers::reconfigure, brokers));
  injector.add_action(std::string(unregister_broker_action),
                      [&simulation, &plan](std::string_view name) {
                        return unregister_broker(simulation, plan.cluster, name);
                      });
  return brokers;
}

std::shared_ptr<RealServers> place_real_workers(sim::Simulation& simulation,
                                                const ServerPlacement& placement) {
  auto doors = placement.setup.doors();
  std::erase_if(doors, [](const Door& door) { return door.protocol == "connect"; });
  const auto workers = std::make_shared<RealServers>(
      simulation, worker_programs(placement.real, placement.setup.plan), placement.programs,
      std::move(doors));
  workers->context().server_protocol = [is_old = placement.real.replays_old_journal](
                                           sim::Node& node, std::uint16_t,
                                           const std::string& peer) {
    return without_number(peer) == "connect" ? nullptr : rest_port(node.name(), !is_old);
  };
  workers->place(placement.may_workers_start);
  simulation.injector().add_action(std::string(stop_worker_action),
                                   std::bind_front(&RealServers::stop, workers));
  return workers;
}

// Cluster::place() would also place the modelled brokers, whose addresses the workers need.
void place_modelled_workers(sim::Simulation& simulation, const ServerPlacement& placement) {
  const Cluster cluster(placement.setup.plan.cluster);
  std::map<std::string, std::shared_ptr<std::function<void()>>, std::less<>> switches;
  for (const auto& name : cluster.connect_nodes()) {
    auto worker = cluster.worker_settings();
    worker.stop_switch = switches[name] = std::make_shared<std::function<void()>>();
    simulation.add_node(name, [worker, may_start = placement.may_workers_start](sim::Node& node) {
      while (!*may_start) node.sleep_for(100ms);
      connect::run_connect_worker(node, worker);
    });
  }
  simulation.injector().add_action(
      std::string(stop_worker_action), [&simulation, switches](std::string_view name) -> Status {
        const auto found = switches.find(name);
        if (found == switches.end() || !*found->second ||
            simulation.state_of(simulation.node(name).id()) != sim::Simulation::NodeState::up)
          return Error{ErrorCode::unreachable, format("{} does not run", name)};
        simulation.node(name).spawn("stop", [stop = found->second] {
          if (*stop) (*stop)();
        });
        return {};
      });
}

void add_roles(sim::Simulation& simulation, const ClusterSettings& cluster,
               const std::shared_ptr<const Observations>& seen) {
  const auto add = [&simulation](const char* role,
                                 std::function<std::string(const std::string&)> holder) {
    simulation.injector().add_role(
        role, [&simulation, holder = std::move(holder)](std::string_view argument) {
          const auto* node = simulation.find_node(holder(std::string(argument)));
          return node == nullptr ? std::vector<sim::NodeId>() : std::vector{node->id()};
        });
  };
  const auto view = sim::SharedView<ClusterView>().fed_by(simulation.trace());
  add("leader-of", [view](const std::string& name) {
    const auto partition = kafka::parse_topic_partition(name).value_or(kafka::TopicPartition{});
    return broker_node(view->leader_of(partition).value_or(kafka::no_broker));
  });
  add("controller", [view](const std::string&) {
    return broker_node(view->controller().value_or(kafka::no_broker));
  });
  add("zk-leader", [view](const std::string&) { return view->zookeeper_leader(); });
  add("worker-of", [seen](const std::string& task) {
    return seen->workers.contains(task) ? seen->workers.at(task) : "";
  });
  const bool is_alone = cluster.connect_workers == 1;
  add("connect-leader", [seen, is_alone](const std::string&) {
    return is_alone ? "connect-1" : seen->connect_leader;
  });
  add("connect-follower", [seen](const std::string&) {
    return seen->connect_leader.empty()          ? ""
           : seen->connect_leader == "connect-1" ? "connect-2"
                                                 : "connect-1";
  });
}

}  // namespace

std::vector<std::shared_ptr<RealServers>> place_servers(sim::Simulation& simulation,
                                                        const ServerPlacement& placement) {
  const auto& plan = placement.setup.plan;
  auto modelled = plan.cluster;
  modelled.fenced_servers = placement.fenced_servers;
  modelled.request_faults =
      kafka::RequestFaults::install(simulation, Cluster(plan.cluster).broker_nodes());
  modelled.connect_workers = 0;
  if (placement.real.has_real_brokers) modelled.brokers = 0;
  Cluster(modelled).place(simulation);

  std::vector<std::shared_ptr<RealServers>> real;
  if (placement.real.has_real_brokers)
    real.push_back(place_real_brokers(simulation, placement, modelled.request_faults));
  if (placement.real.has_real_workers) {
    real.push_back(place_real_workers(simulation, placement));
  } else {
    place_modelled_workers(simulation, placement);
  }
  for (const auto& servers : real) servers->hide_logs_below(placement.real.log_level);
  add_roles(simulation, plan.cluster, placement.seen);
  return real;
}

}  // namespace logquake::scenario::real
