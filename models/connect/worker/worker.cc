#include "models/connect/worker/worker.h"

#include <memory>
#include <string>
#include <utility>

#include "models/connect/facts.h"
#include "models/connect/probes.h"
#include "models/connect/worker/start_up.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

WorkerEnvironment environment_of(sim::Node& node, const WorkerSettings& settings,
                                 WorkerConfig config, std::vector<sim::Address> bootstrap) {
  if (settings.standalone_connectors)  // only a distributed worker reads the setting
    config.has_transactional_leader = config.is_exactly_once = false;
  config.client_defaults = settings.client_defaults;
  std::string id =
      format("{}:{}", config.rest_host.empty() ? node.name() : config.rest_host, config.rest_port);
  return {.node = node,
          .resolve = settings.resolve,
          .driver = settings.driver,
          .config = std::move(config),
          .bootstrap = std::move(bootstrap),
          .worker_id = std::move(id),
          .standalone_connectors = settings.standalone_connectors,
          .fencing_timeout_ms = settings.fencing_timeout_ms,
          .new_sources = settings.new_sources};
}

}  // namespace

Worker::Worker(sim::Node& node, const WorkerSettings& settings, WorkerConfig config,
               std::vector<sim::Address> bootstrap)
    : environment_(environment_of(node, settings, std::move(config), std::move(bootstrap))),
      herder_(environment_),
      requests_(environment_, herder_),
      server_(node, herder_,
              [this](const RestRequest& request) { return requests_.execute(request); }) {}

Status Worker::start() {
  if (auto listens = server_.listen(environment_.config.rest_port); !listens.ok()) return listens;
  auto cluster = find_cluster_id(environment_);
  if (!cluster.ok()) return cluster.error();
  environment_.kafka_cluster_id = std::move(cluster).value();
  const auto& own = environment_.standalone_connectors;
  if (auto ensured = own ? Status() : ensure_internal_topics(environment_); !ensured.ok())
    return ensured;
  for (const std::string& body : own.value_or(std::vector<std::string>()))
    herder_.later(Duration::zero(),
                  [this, body] { requests_.execute({.call = RestCall::create, .body = body}); });
  return herder_.load();
}

Error Worker::run() {
  if (const Status started = start(); !started.ok()) return started.error();
  WorkerStarted fact;
  fact.worker = environment_.worker_id;
  fact.group = environment_.config.group_id;
  fact.connectors = static_cast<std::int32_t>(herder_.fold().connectors().size());
  environment_.node.record(fact);
  if (fact.connectors > 0) environment_.node.probe(configs_recovered);
  herder_.run();
}

void Worker::stop_in_order() {
  herder_.later(Duration::zero(), [this] { herder_.stop_in_order(); });
}

void run_connect_worker(sim::Node& node, const WorkerSettings& settings) {
  const auto fail = [&node](std::string reason) {
    WorkerFailed fact;
    fact.worker = node.name();
    fact.reason = std::move(reason);
    node.record(fact);
    node.exit("the Connect worker could not start");
  };
  auto config = WorkerConfig::from(settings.properties);
  if (!config.ok()) fail(to_string(config.error()));
  std::vector<sim::Address> bootstrap;
  for (const std::string& server : split_list(config->bootstrap_servers)) {
    const auto addresses = settings.resolve_cluster(server);
    if (!addresses.ok()) fail("bootstrap.servers: " + addresses.error().message);
    bootstrap.insert(bootstrap.end(), addresses->begin(), addresses->end());
  }
  for (const std::string& setting : config->unknown_settings) {
    SettingIgnored fact;
    fact.where = "connect-distributed.properties";
    fact.setting = setting;
    node.record(fact);
  }
  // On the heap: the stacks of tasks are small.
  const auto worker =
      std::make_unique<Worker>(node, settings, std::move(config).value(), std::move(bootstrap));
  // The switch goes with the worker, however that ends.
  const auto release = [](std::function<void()>* held) { *held = nullptr; };
  const std::unique_ptr<std::function<void()>, decltype(release)> stop(settings.stop_switch.get());
  if (stop) *stop = [&worker] { worker->stop_in_order(); };
  const Error error = worker->run();
  fail(to_string(error));
}

}  // namespace logquake::connect
