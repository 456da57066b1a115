#include "models/cluster.h"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "models/broker/config.h"
#include "models/broker/kraft/kraft_cluster.h"
#include "models/broker/own_settings.h"
#include "models/broker/server/broker.h"
#include "models/connect/registry/schema_registry.h"
#include "models/connect/worker/worker.h"
#include "models/connect/worker/worker_config.h"
#include "models/database/server/my_cnf.h"
#include "models/database/server/server.h"
#include "models/database/values/engine_kind.h"
#include "models/protocol/controller_ids.h"
#include "models/protocol/uuid_text.h"
#include "models/zookeeper/server/zookeeper_server.h"
#include "models/zookeeper/server_settings.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/injector.h"

namespace logquake {
namespace {

constexpr std::uint16_t zookeeper_port = 2181;
constexpr std::uint16_t kafka_port = 9092;

std::vector<std::string> numbered(std::string_view name, int count) {
  std::vector<std::string> names;
  for (int number = 1; number <= count; ++number) names.push_back(format("{}-{}", name, number));
  return names;
}

bool is_local(std::string_view host) { return host == "localhost" || host == "127.0.0.1"; }

// What the connect-distributed.properties that comes with Kafka says, before the scenario's own
// lines; the later line counts. Only the replication factors are those of a cluster of this size.
std::string worker_defaults(int brokers) {
  const int replicas = std::min(brokers, 3);
  return format(
      "bootstrap.servers=localhost:9092\n"
      "group.id=connect-cluster\n"
      "key.converter=org.apache.kafka.connect.json.JsonConverter\n"
      "value.converter=org.apache.kafka.connect.json.JsonConverter\n"
      "key.converter.schemas.enable=true\n"
      "value.converter.schemas.enable=true\n"
      "offset.storage.topic=connect-offsets\n"
      "offset.storage.replication.factor={0}\n"
      "config.storage.topic=connect-configs\n"
      "config.storage.replication.factor={0}\n"
      "status.storage.topic=connect-status\n"
      "status.storage.replication.factor={0}\n"
      "offset.flush.interval.ms=10000\n",
      replicas);
}

// "host:port" of somebody; without a port there is nothing to compare with.
std::pair<std::string_view, std::string_view> split(std::string_view host_and_port) {
  const auto colon = host_and_port.rfind(':');
  if (colon == std::string_view::npos) return {host_and_port, {}};
  return {host_and_port.substr(0, colon), host_and_port.substr(colon + 1)};
}

/// By node: what each starts with the next time.
using Brokers = std::map<std::string, kafka::BrokerSettings, std::less<>>;

/// What `systemctl stop` does on the broker's machine. Its supervisor starts it again.
Status stop(sim::Simulation& simulation, const Brokers& brokers, std::string_view broker) {
  const auto found = brokers.find(broker);
  auto* node = simulation.find_node(broker);
  if (found == brokers.end() || node == nullptr)
    return Error{ErrorCode::not_found, format("\"{}\" is no broker", broker)};
  const auto& stop_switch = found->second.stop_switch;
  if (simulation.state_of(node->id()) != sim::Simulation::NodeState::up || !stop_switch->stop)
    return Error{ErrorCode::unreachable, format("{} does not run", broker)};
  node->spawn("stop", [stop_switch] {
    if (const auto deed = stop_switch->stop) deed();
  });
  return {};
}

/// Takes "broker-1 name=value ..." into that broker's settings; its node.
Result<std::string> edit(Brokers& brokers, std::string_view argument) {
  std::string lines(argument);
  std::replace(lines.begin(), lines.end(), ' ', '\n');
  const auto node = lines.substr(0, lines.find('\n'));
  const auto found = brokers.find(node);
  const auto own = kafka::parse_properties(lines.substr(node.size())).value();
  if (found == brokers.end() || own.empty()) {
    return Error{ErrorCode::not_found,
                 format("expected a broker of this cluster and settings, such as \"broker-1 "
                        "inter.broker.protocol.version=3.7\", found \"{}\"",
                        argument)};
  }
  auto config = kafka::with_own_settings(found->second.config, own);
  if (!config) return config.error();
  found->second.config = std::move(*config);
  return node;
}

void place_quorum(sim::Simulation& simulation, const Cluster& cluster, Brokers& brokers) {
  const auto& settings = cluster.settings();
  auto random = simulation.random("cluster-id");
  const auto quorum = std::make_shared<kafka::kraft::KraftCluster>();
  quorum->cluster_id = kafka::base64_of(kafka::Uuid{random.next(), random.next()});
  auto properties = read_properties(settings.broker_properties).values();
  quorum->has_dynamic_voters = settings.release.is_at_least("3.9") &&
                               properties["controller.quorum.voters"].empty() &&
                               !properties["controller.quorum.bootstrap.servers"].empty();
  quorum->joins_automatically =
      settings.release.is_at_least("4.2") &&
      lower_case(trimmed_value(properties["controller.quorum.auto.join.enable"])) == "true";
  for (auto& [node, broker] : brokers) {
    broker.kraft = quorum;
    const auto id = broker.config.broker_id;
    if (!settings.has_separate_controllers && id.value() <= settings.controllers)
      quorum->voters[id] = node;
  }
  auto config = brokers.begin()->second.config;
  config.broker_id = kafka::before_controller_ids;
  for (const auto& node : cluster.controller_nodes()) {
    quorum->voters[++config.broker_id] = node;
    simulation.add_node(
        node,
        [config, quorum](sim::Node& self) { kafka::kraft::run_controller(self, config, *quorum); },
        {.group = "kraft"});
  }
}

/// Errors: invalid_argument, where the settings are unfit.
Result<Brokers> brokers_of(const Cluster& cluster) {
  const auto& settings = cluster.settings();
  auto shared = kafka::BrokerConfig::of_release(
      settings.release, kafka::parse_properties(settings.broker_properties).value());
  if (!shared) return shared.error();
  shared->zookeeper_connect.clear();
  for (const auto& node : cluster.zookeeper_nodes()) {
    auto& connect = shared->zookeeper_connect;
    connect += format("{}{}:{}", connect.empty() ? "" : ",", node, zookeeper_port);
  }
  shared->port = kafka_port;
  Brokers brokers;
  for (const auto& node : cluster.broker_nodes()) {
    const auto number = static_cast<int>(brokers.size()) + 1;
    shared->broker_id = kafka::BrokerId(number);
    const auto own = settings.own_broker_properties.find(number);
    auto config =
        own == settings.own_broker_properties.end()
            ? *shared
            : kafka::with_own_settings(*shared, kafka::parse_properties(own->second).value());
    if (!config) return config.error();
    brokers[node].config = std::move(*config);
    brokers[node].follows_settings = settings.follows_settings;
    brokers[node].request_faults = settings.request_faults;
  }
  const bool has_several = std::ranges::any_of(
      brokers, [](const auto& each) { return each.second.config.directories().size() > 1; });
  for (auto& [node, broker] : brokers) broker.watches_directories = has_several;
  return brokers;
}

}  // namespace

std::shared_ptr<const kafka::BrokerConfig> broker_config_of(const ClusterSettings& cluster) {
  auto& [text, config] = cluster.parsed_brokers;
  if (config && text == cluster.broker_properties && config->release == cluster.release)
    return config;
  text = cluster.broker_properties;
  auto parsed = kafka::BrokerConfig::of_release(cluster.release, read_properties(text).values());
  return config = parsed ? std::make_shared<kafka::BrokerConfig>(*std::move(parsed)) : nullptr;
}

database::ServerSettings server_settings_of(const ClusterDatabaseServer& server) {
  database::ServerSettings settings;
  settings.port = server.port;
  settings.users = {{.name = server.user, .password = server.password}};
  for (const auto& account : server.accounts)
    settings.users.push_back({.name = account.user, .password = account.password});
  for (const auto& database : server.databases)
    settings.databases.push_back({database.name, database.sql});
  settings.server_id = server.server_id;
  settings.primary = {.host = server.primary, .delay_seconds = server.delay / 1s};
  database::read_my_cnf(server.my_cnf, settings);
  return settings;
}

std::vector<std::string> Cluster::zookeeper_nodes() const {
  return numbered("zookeeper", settings_.brokers > 0 && !settings_.release.features.kraft
                                   ? settings_.zookeeper_servers
                                   : 0);
}
std::vector<std::string> Cluster::controller_nodes() const {
  const bool are_there = settings_.brokers > 0 && settings_.release.features.kraft &&
                         settings_.has_separate_controllers;
  return numbered("controller", are_there ? settings_.controllers : 0);
}

std::vector<std::string> Cluster::broker_nodes() const {
  return numbered("broker", settings_.brokers);
}
std::vector<std::string> Cluster::connect_nodes() const {
  return numbered("connect", settings_.connect_workers);
}

std::vector<sim::Address> Cluster::bootstrap_servers() const {
  std::vector<sim::Address> addresses;
  for (const auto& node : broker_nodes()) addresses.push_back({node, kafka_port});
  return addresses;
}

sim::Address Cluster::connect_address() const {
  const auto worker = connect::WorkerConfig::from(worker_settings().properties);
  return {"connect-1", worker ? worker->rest_port : connect::WorkerConfig{}.rest_port};
}

Result<sim::Address> Cluster::resolve_database(std::string_view host_and_port) const {
  const auto [host, port] = split(host_and_port);
  std::string known;
  std::set<std::string_view> engines;
  for (const auto& server : settings_.databases) {
    const bool is_first = engines.insert(server.engine->name).second;
    const bool is_meant = host == server.node || (is_first && is_local(host));
    const auto& aliases = server.aliases;
    if ((is_meant && port == format("{}", server.port)) ||
        std::find(aliases.begin(), aliases.end(), host_and_port) != aliases.end())
      return sim::Address{server.node, server.port};
    if (is_first) known += format("localhost:{}, ", server.port);
    known += format("{}:{}, ", server.node, server.port);
  }
  if (known.empty())
    return Error{ErrorCode::not_found,
                 format("no database server at {}: this scenario has none", host_and_port)};
  known.resize(known.size() - 2);
  return Error{ErrorCode::not_found,
               format("no database server at {}; there are {}", host_and_port, known)};
}

Result<std::vector<sim::Address>> Cluster::resolve_brokers(std::string_view host_and_port) const {
  const auto [host, port] = split(host_and_port);
  const auto all = bootstrap_servers();
  if (port == format("{}", kafka_port)) {
    if (is_local(host) && !all.empty()) return all;
    for (const auto& address : all) {
      if (address.host == host) return std::vector<sim::Address>{address};
    }
  }
  std::string known = "localhost:9092";
  for (const auto& address : all) known += ", " + to_string(address);
  return Error{ErrorCode::not_found, format("no broker at {}; there are {}", host_and_port, known)};
}

std::vector<std::string> Cluster::problems() const {
  std::vector<std::string> problems;
  if (const auto config = zookeeper::parse_zoo_cfg(settings_.zoo_cfg); !config) {
    problems.push_back("cluster.zoo_cfg: " + config.error().message);
  } else if (!config->servers.empty()) {
    problems.push_back(
        "cluster.zoo_cfg: server.N lines are not allowed; set the number of servers with "
        "cluster.zookeeper");
  }
  if (settings_.connect_workers > 0) {
    for (const auto& problem : connect::check_worker(worker_settings())) {
      problems.push_back("connect.properties: " + problem);
    }
  }
  return problems;
}

connect::WorkerSettings Cluster::worker_settings() const {
  connect::WorkerSettings worker;
  worker.properties = worker_defaults(settings_.brokers) + settings_.connect_properties;
  worker.standalone_connectors = settings_.standalone_connectors;
  for (const auto& each : settings_.release.producer_defaults)
    worker.client_defaults.producer.insert(each);
  for (const auto& each : settings_.release.consumer_defaults)
    worker.client_defaults.consumer.insert(each);
  worker.resolve = [self = *this](std::string_view where) { return self.resolve_database(where); };
  worker.resolve_cluster = [self = *this](std::string_view where) {
    return self.resolve_brokers(where);
  };
  return worker;
}

Status Cluster::try_reconfiguration(std::string_view argument) const {
  auto brokers = brokers_of(*this);
  if (!brokers) return {};  // that is told where they stand
  const auto edited = edit(*brokers, argument);
  if (!edited) return edited.error();
  return {};
}

void Cluster::place_brokers(sim::Simulation& simulation) const {
  const auto brokers = std::make_shared<Brokers>(brokers_of(*this).value());
  if (settings_.release.features.kraft && !brokers->empty())
    place_quorum(simulation, *this, *brokers);
  for (const auto& node : broker_nodes()) {
    simulation.add_node(node, [brokers, absent = settings_.absent_brokers](sim::Node& self) {
      while (absent && absent->contains(self.name())) self.sleep_for(1s);
      kafka::run_broker(self, brokers->at(self.name()));
    });
  }
  auto& injector = simulation.injector();
  injector.add_action(std::string(stop_broker_action),
                      [&simulation, brokers](std::string_view broker) {
                        const auto nodes = simulation.injector().resolve(std::string(broker));
                        if (nodes.size() == 1) broker = simulation.node(nodes.front()).name();
                        return stop(simulation, *brokers, broker);
                      });
  injector.add_action(std::string(reconfigure_broker_action),
                      [&simulation, brokers](std::string_view argument) -> Status {
                        const auto broker = edit(*brokers, argument);
                        if (!broker) return broker.error();
                        (void)stop(simulation, *brokers,
                                   *broker);  // one that is down reads it, too
                        return {};
                      });
}

void Cluster::place_with(sim::Simulation& simulation, PostgresProgram postgres) const {
  auto zookeeper_settings = zookeeper::parse_zoo_cfg(settings_.zoo_cfg).value();
  zookeeper_settings.client_port = zookeeper_port;  // where all look for it, whatever a file says
  if (settings_.zookeeper_servers > 1) {
    for (const auto& node : zookeeper_nodes()) {
      zookeeper::EnsembleServer member;
      member.id =
          zookeeper::ServerId(static_cast<std::int32_t>(zookeeper_settings.servers.size()) + 1);
      member.host = node;
      zookeeper_settings.servers.push_back(std::move(member));
    }
  }
  for (const auto& node : zookeeper_nodes()) {
    simulation.add_node(node, [zookeeper_settings](sim::Node& self) {
      zookeeper::run_zookeeper(self, zookeeper_settings);
    });
  }
  place_brokers(simulation);
  for (const auto& each : settings_.databases) {
    if (const auto* real = simulation.find_node(each.node);
        real != nullptr && real->group() == "database")
      continue;
    if (each.engine == &database::postgres_engine) {
      LOGQUAKE_CHECK(postgres != nullptr, "a PostgreSQL server has a program");
      simulation.add_node(each.node, postgres(settings_, each), {.group = "database"});
      continue;
    }
    auto server = server_settings_of(each);
    for (const auto& primary : settings_.databases) {
      if (primary.node != each.primary) continue;
      server.primary.port = primary.port;
      server.primary.user = primary.user;
      server.primary.password = primary.password;
    }
    simulation.add_node(each.node,
                        [server](sim::Node& self) { database::run_database(self, server); },
                        {.group = "database"});
  }
  if (settings_.has_schema_registry)
    simulation.add_node(std::string(connect::registry_node), connect::run_schema_registry,
                        {.group = "registry"});
  place_workers(simulation);
}

void Cluster::place_workers(sim::Simulation& simulation) const {
  std::map<std::string, std::shared_ptr<std::function<void()>>, std::less<>> switches;
  for (const auto& node : connect_nodes()) {
    auto worker = worker_settings();
    if (settings_.release.is_kafka_4()) worker.fencing_timeout_ms = 30'000;  // request.timeout.ms
    worker.new_sources = settings_.new_sources;
    worker.stop_switch = switches[node] = std::make_shared<std::function<void()>>();
    simulation.add_node(node,
                        [worker, may_start = settings_.have_topics_been_created](sim::Node& self) {
                          while (may_start && !*may_start) self.sleep_for(100ms);
                          connect::run_connect_worker(self, worker);
                        });
  }
  simulation.injector().add_action(
      std::string(stop_worker_action), [&simulation, switches](std::string_view worker) -> Status {
        const auto found = switches.find(worker);
        if (found == switches.end())
          return Error{ErrorCode::not_found, format("\"{}\" is no Connect worker", worker)};
        sim::Node& node = simulation.node(worker);
        if (simulation.state_of(node.id()) != sim::Simulation::NodeState::up || !*found->second)
          return Error{ErrorCode::unreachable, format("{} does not run", worker)};
        node.spawn("stop", [stop = found->second] {
          if (*stop) (*stop)();
        });
        return {};
      });
}

}  // namespace logquake
