#include "scenarios/real_kafka/plan/launches.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "harness/programs/warm_start.h"
#include "models/connect/data/json.h"
#include "models/connect/worker/worker.h"
#include "models/protocol/controller_ids.h"
#include "scenarios/common/nodes.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/kafka/plan/bootstrap_servers.h"
#include "scenarios/real_kafka/plan/installed_code.h"
#include "sim/base/format.h"
#include "sim/base/properties_text.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::real {
namespace {

using Settings = std::map<std::string, std::string>;

/// Addresses, identity, paths and security are the simulation's: the wire adapter in front of a
/// broker does SASL and ACLs, as it does for a modelled one.
bool describes_deployment(std::string_view name) {
  constexpr auto prefixes = std::to_array<std::string_view>(
      {"advertised.", "authorizer.", "broker.id", "confluent.", "control.plane.",
       "controller.listener.", "controller.quorum.bootstrap.", "controller.quorum.voters",
       "early.start.", "inter.broker.", "kafka.metrics.", "listener", "log.dir", "metadata.log.dir",
       "metric.reporters", "sasl.", "security.", "ssl.", "zookeeper."});
  return name != "log.dir.failure.timeout.ms" &&
         std::ranges::any_of(prefixes, [name](auto prefix) { return name.starts_with(prefix); });
}

std::string properties_file(const Settings& settings) {
  std::string text;
  for (const auto& [name, value] : settings) {
    text += name + "=";
    for (const char each : value)
      text += each == '\\' ? "\\\\" : each == '\n' ? "\\n" : std::string(1, each);
    text += '\n';
  }
  return text;
}

// Logging takes simulated time, so servers always log, and the timeline leaves lines out.
std::string java_command(const RealPlan& real, std::string_view heap) {
  return format("./{} @{} -Xmx{} -Dlog4j2.simplelogLevel={}", java_link, java_options_file, heap,
                real.replays_old_journal || real.log_level == "debug" ? real.log_level : "info");
}

ProgramPlan server_program(const RealPlan& real, const std::string& machine,
                           const Settings& settings, const std::string& script) {
  ProgramPlan program;
  program.name = without_number(machine);
  program.machines = {machine};
  program.command = {
      "sh", "-c",
      format("printf %s \"${}\" >/tmp/server.properties\n{}", properties_variable, script)};
  program.directory = InstalledCode::find(real.releases).folder.string();
  // A run must not depend on the PATH of whoever starts it.
  program.environment = {{"PATH", "/usr/bin:/bin"},
                         {properties_variable, properties_file(settings)}};
  // About what one real core does. Kafka retries some requests without any back-off.
  if (!real.replays_old_journal) program.environment["LOGQUAKE_CALLS_PER_SECOND"] = "30000";
  return program;
}

ProgramPlan kafka_program(const RealPlan& real, const KafkaPlan& plan, kafka::BrokerId id,
                          const std::string& machine) {
  const auto& cluster = plan.cluster;
  const auto voters = voters_of(cluster);
  const bool is_broker = broker_of_node(machine).has_value();
  auto settings = plan.properties_of_broker(id.value()).values();
  std::vector<std::string> directories{"/data/logs"};
  while (is_broker && directories.size() < list_value(settings["log.dirs"]).size())
    directories.push_back(format("/data/logs-{}", directories.size() + 1));
  std::erase_if(settings, [](const auto& each) { return describes_deployment(each.first); });

  std::vector<std::string> roles;
  std::vector<std::string> listeners;
  std::vector<std::string> quorum;
  if (is_broker) {
    roles = {"broker"};
    listeners = {format("CLIENT://{}:{}", machine, client_port),
                 format("REPLICATION://{}:{}", machine, replication_port)};
    settings["inter.broker.listener.name"] = "REPLICATION";
  }
  if (voters.contains(id)) {
    roles.emplace_back("controller");
    listeners.push_back(format("CONTROLLER://{}:{}", machine, controller_port));
  }
  for (const auto& [voter, node] : voters)
    quorum.push_back(format("{}@{}:{}", voter, node, controller_port));
  settings["node.id"] = format("{}", id);
  settings["process.roles"] = joined(roles, ",");
  settings["listeners"] = joined(listeners, ",");
  settings["listener.security.protocol.map"] =
      "CLIENT:PLAINTEXT,REPLICATION:PLAINTEXT,CONTROLLER:PLAINTEXT";
  settings["controller.listener.names"] = "CONTROLLER";
  settings["controller.quorum.voters"] = joined(quorum, ",");
  settings["log.dirs"] = joined(directories, ",");
  settings["log.cleaner.dedupe.buffer.size"] = "4194304";  // the default takes 128 MB at each start

  // StorageTool does not sync bootstrap.checkpoint, and a node cannot start without it. On a real
  // machine it was written long before the faults.
  const auto& features = cluster.release.features;
  const auto levels =
      format("--feature transaction.version={} --feature eligible.leader.replicas.version={}",
             features.transaction_version, features.eligible_leader_replicas ? 1 : 0);
  auto program = server_program(
      real, machine, settings,
      format("test -e /data/logs/meta.properties || {{ {0} kafka.tools.StorageTool format "
             "--cluster-id bG9ncXVha2UtY2x1c3RlcQ --config /tmp/server.properties {1} >/dev/null "
             "&& sync; }}\n"
             "exec {0} kafka.Kafka /tmp/server.properties",
             java_command(real, "384m"),
             real.replays_old_journal ? levels
                                      : format("$(test -e {} || echo $FEATURES)", kafka_3_file)));
  const auto own = real.own_releases.find(machine);
  // All servers of a mixed cluster must support the levels that its first leader has formatted.
  if (!real.replays_old_journal)
    program.environment["FEATURES"] =
        real.own_releases.empty() ? levels : "--release-version " + cluster.release.name;
  use_release(program, real, own == real.own_releases.end() ? real.releases.kafka : own->second);
  return program;
}

/// Adds the plugins of the chosen releases, which are in several installations. Returns their `plugin.path`.
std::string mount_plugins(const Releases& releases, std::map<std::string, std::string>& mounts) {
  const auto installed = InstalledCode::find(releases);
  for (const auto& plugin : {InstalledCode::find({}).folder / "plugins/file",
                             installed.connectors_folder / "plugins/debezium",
                             installed.connectors_folder / "plugins/debezium-jdbc"}) {
    if (std::error_code ignored; exists(plugin, ignored))
      mounts["/run/plugins" / plugin.filename()] = plugin;
  }
  return "/run/plugins";
}

}  // namespace

std::map<kafka::BrokerId, std::string> voters_of(const ClusterSettings& cluster) {
  std::map<kafka::BrokerId, std::string> voters;
  auto id = kafka::before_controller_ids;
  for (const auto& node : Cluster(cluster).controller_nodes()) voters[++id] = node;
  for (int number = 1; !cluster.has_separate_controllers && number <= cluster.controllers; ++number)
    voters[kafka::BrokerId(number)] = broker_node(kafka::BrokerId(number));
  return voters;
}

void use_release(ProgramPlan& server, const RealPlan& real, const std::string& release) {
  const auto folder = InstalledCode::find({release}).folder;
  server.directory = folder.string();
  server.mounts.erase(warm_start_mount);
  if (std::error_code ignored;
      real.log_level != "debug" && exists(folder / warm_start_file, ignored))
    server.mounts[warm_start_mount] = folder / warm_start_file;
}

std::vector<ProgramPlan> kafka_programs(const RealPlan& real, const KafkaPlan& plan) {
  std::vector<ProgramPlan> programs;
  for (const auto& [id, node] : voters_of(plan.cluster)) {
    if (plan.cluster.has_separate_controllers)
      programs.push_back(kafka_program(real, plan, id, node));
  }
  for (const auto& node : Cluster(plan.cluster).broker_nodes())
    programs.push_back(kafka_program(real, plan, *broker_of_node(node), node));
  return programs;
}

std::vector<ProgramPlan> worker_programs(const RealPlan& real, const KafkaPlan& plan) {
  const Cluster cluster(plan.cluster);
  auto settings = plan.effective_worker_settings;
  std::erase_if(settings, [](const auto& each) {
    return each.first.starts_with("rest.advertised.") || each.first == "rest.port" ||
           each.first.find("security.protocol") != std::string::npos;
  });
  for (auto& [name, value] : settings) {
    if (name.ends_with("bootstrap.servers")) value = addresses_text(cluster.bootstrap_servers());
  }
  std::map<std::string, std::string> mounts;
  std::string own_plugins;
  for (const auto& folder : real.plugins) {
    const auto inside = format("/opt/plugins-{}", mounts.size() + 1);
    mounts[inside] = folder;
    own_plugins += "," + inside;
  }
  const bool is_default = real.releases.kafka.empty() && real.releases.debezium.empty();
  settings["plugin.path"] =
      (is_default ? "plugins" : mount_plugins(real.releases, mounts)) + own_plugins;
  // Scanning every class takes many seconds, and only older plugins need it.
  if (real.plugins.empty()) settings["plugin.discovery"] = "service_load";

  const auto& own_connectors = plan.cluster.standalone_connectors;
  if (own_connectors) settings["offset.storage.file.filename"] = "/data/connect.offsets";
  std::map<std::string, std::string> variables;
  std::string script;
  std::string files;
  for (const auto& body : own_connectors.value_or(std::vector<std::string>())) {
    const auto name = format("CONNECTOR_{}", variables.size() + 1);
    variables[name] = with_cluster_addresses(body, plan.cluster);
    script += format("printf %s \"${0}\" >/tmp/{0}.json\n", name);
    files += format(" /tmp/{}.json", name);
  }
  script += format("exec {} org.apache.kafka.connect.cli.{} /tmp/server.properties{}",
                   java_command(real, "768m"),
                   own_connectors ? "ConnectStandalone" : "ConnectDistributed", files);

  std::vector<ProgramPlan> programs;
  for (const auto& machine : cluster.connect_nodes()) {
    settings["listeners"] = format("http://{}:{}", machine, cluster.connect_address().port);
    auto& program = programs.emplace_back(server_program(real, machine, settings, script));
    program.environment.insert(variables.begin(), variables.end());
    program.mounts = mounts;
    for (const auto& server : plan.cluster.databases) {
      for (const auto& alias : server.aliases) {
        const auto host = alias.substr(0, alias.rfind(':'));
        program.hosts[host == "localhost" ? alias : host] = server.node;
      }
    }
  }
  return programs;
}

std::string with_cluster_addresses(const std::string& connector, const ClusterSettings& cluster) {
  auto request = connect::json_or_null(connector);
  const auto* given = request.find("config");
  if (given == nullptr || given->object() == nullptr) return connector;
  auto config = *given;
  for (const auto& [name, value] : *given->object()) {
    if (name.ends_with("bootstrap.servers"))
      config.set(name, addresses_text(Cluster(cluster).bootstrap_servers()));
  }
  request.set("config", std::move(config));
  return connect::to_json_text(request);
}

}  // namespace logquake::scenario::real
