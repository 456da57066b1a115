#include "app/init/cluster.h"

#include <algorithm>

#include "app/init/development.h"
#include "harness/document/patterns.h"
#include "importers/deployment/strimzi.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::init {
namespace {

using config::Role;

/// With more replicas than brokers the topic is never created. This repairs only a guess of init: the
/// number of brokers, or that two files belong together.
void cap_replication(DraftTable& table, const std::string& name, std::string_view otherwise,
                     int brokers, const Draft& draft) {
  const auto text = draft.text_of(table);
  if (!text) return;
  const auto replicas =
      number_value<int>(config::parse_settings(*text).value(name, otherwise)).value_or(0);
  if (replicas > brokers)
    table.override_with(format("{}={}", name, brokers),
                        format("your configuration has {}, more than the number of brokers, so "
                               "Kafka cannot create the topic",
                               replicas));
}

/// A second compose file may override the brokers' settings.
bool may_configure_kafka(const Deployment& deployment) {
  return with_role(deployment.file.services, Role::worker).empty() &&
         config::has_match(deployment.file.text.text,
                           "KAFKA_(CFG_|DEFAULT|MIN|NUM|UNCLEAN|CREATE)");
}

void report_other_services(const Project& project, const Deployment* used, Draft& draft) {
  std::vector<std::string> other_files;
  for (const auto& deployment : project.deployments) {
    if (used != nullptr && &deployment != used) {
      if (deployment.has_cluster)
        other_files.push_back(deployment.name);
      else if (may_configure_kafka(deployment))
        draft.skipped(deployment.name + ": its services are not combined with " + used->name);
      continue;
    }
    std::vector<std::string> names;
    for (const auto& service : deployment.file.services) {
      if (const auto system = unmodelled_system(service); !system.empty()) {
        const auto line = format("service {}: {} is not modelled", service.name, system);
        draft.skipped(line, "service " + service.name);
        if (system == "MongoDB") draft.may_retract({ServiceGap::Kind::mongodb, service.name}, line);
      } else if (role_of(service) == Role::other) {
        names.push_back(service.name);
      }
    }
    if (names.empty()) continue;
    const auto line = format("other services of {}: {}", deployment.name, joined(names));
    draft.skipped(line);
    draft.may_retract({ServiceGap::Kind::without_role}, line);
  }
  if (!other_files.empty()) draft.skipped("further clusters: " + joined(other_files));
}

/// The JAAS settings without users, each up to its final semicolon.
std::vector<std::string> jaas_without_users(const Draft& draft) {
  const auto settings = draft.settings_of("cluster");
  std::vector<std::string> lines;
  for (const auto& listener : config::all_matches(settings.value("listeners"), R"((\w+)://)")) {
    const auto& name = listener.groups[1];
    if (!name.starts_with("SASL_") &&
        !config::has_match(settings.value("listener.security.protocol.map"),
                           format(R"((?i)\b{}:SASL_)", name)))
      continue;
    const auto prefix = format("listener.name.{}.", lower_case(name));
    for (const auto& mechanism : list_value(settings.value(
             prefix + "sasl.enabled.mechanisms", settings.value("sasl.enabled.mechanisms")))) {
      const auto key = format("{}{}.sasl.jaas.config", prefix, lower_case(mechanism));
      const auto jaas =
          settings.value(key, format("org.apache.kafka.common.security.{}LoginModule required",
                                     mechanism == "PLAIN" ? "plain.Plain" : "scram.Scram"));
      if (config::has_match(mechanism, "^(PLAIN|SCRAM-)") &&
          !config::has_match(jaas, R"(\buser_|\n.)"))
        lines.push_back(format("{}={}", key, jaas.substr(0, jaas.rfind(';'))));
    }
  }
  return lines;
}

/// The files of the cluster that was chosen; `name` is empty without any.
struct ClusterSource {
  std::string name;
  const Deployment* deployment = nullptr;  // null for server.properties
  int brokers = 0;
  bool is_development = true;
};

ClusterSource cluster_source(const Project& project) {
  ClusterSource source;
  if (!project.deployments.empty() && project.deployments.front().has_cluster) {
    const auto& first = project.deployments.front();
    source = {first.name, &first, first.brokers, first.is_development};
  }
  auto files = project.find(
      server_properties_files,
      R"((?m)^\s*(broker|node|log|zookeeper|listeners|num|min|default|offsets|unclean|auto|process)[.=])");
  prefer(files, [](const auto* each) { return has_production_name(each->name); });
  prefer(files, [&](const auto* each) { return each->name == project.server_properties; });
  if (files.empty()) return source;
  const auto& name = files.front()->name;
  const bool is_chosen = name == project.server_properties;
  if (source.deployment != nullptr && !is_chosen &&
      !(source.is_development && has_production_name(name)))
    return source;
  // Kafka's sample file is for one broker; a local cluster has a file for each.
  auto brokers = static_cast<int>(std::ranges::count_if(files, [&](const auto* each) {
    return config::path_beside(each->name, ".") == config::path_beside(name, ".");
  }));
  if (brokers == 1 && !config::has_match(files.front()->text.text,
                                         R"((?m)^offsets\.topic\.replication\.factor *= *1\b)"))
    brokers = 0;
  return {name, nullptr, brokers,
          !is_chosen && (has_development_name(name) ||
                         (brokers > 0 && brokers < 3 && !has_production_name(name)))};
}

/// Kafka's own defaults give its internal topics three replicas. Returns the error.
std::string add_assumed_cluster(const ClusterSource& development, Draft& draft) {
  DraftTable table{
      .header = "[cluster]",
      .keys = {{"brokers", "3"}, {"assumed", "true"}},
      .text_key = "properties",
      .guesses = {"3 brokers, 3 replicas and min.insync.replicas=2: no file describes production's "
                  "cluster (init reads saved kafka-topics --describe output)"},
      .part = "cluster"};
  if (development.deployment != nullptr) {
    table.parts = development.deployment->parts;
    table.variables = development.deployment->variables;
  } else if (!development.name.empty()) {
    table.parts = {development.name};
  }
  if (!table.parts.empty()) {
    table.comment =
        "development: only topics, partitions, version, listeners and limits come from the files.";
    table.keys.emplace_back("development", "true");
  }
  table.parts.insert(table.parts.end(), {"default.replication.factor=3", "min.insync.replicas=2"});
  const auto text = draft.text_of(table);
  if (!text) return text.error().message;
  const auto* deployment = development.deployment;
  if (deployment != nullptr && config::parse_settings(*text).value("process.roles").empty() &&
      (deployment->version.starts_with('3') ||
       !with_role(deployment->file.services, Role::zookeeper).empty()))
    table.keys.emplace_back("zookeeper", "3");
  return draft.add(table);
}

/// Returns the error.
std::string add_own_cluster(const ClusterSource& source, int brokers, Draft& draft) {
  const auto* deployment = source.deployment;
  DraftTable table{
      .header = "[cluster]", .text_key = "properties", .parts = {source.name}, .part = "cluster"};
  // Only a compose file leaves the number to the scenario.
  if (deployment == nullptr || source.brokers == 0 ||
      deployment->file.format == config::ConfigFile::Format::compose)
    table.keys = {{"brokers", std::to_string(brokers)}};
  if (source.brokers == 0)
    table.guesses.push_back(format("3 brokers: {} does not give their number", source.name));
  else if (deployment == nullptr)
    table.guesses.push_back(format("brokers = {}, one for each server.properties", brokers));
  else if (brokers == 1)
    draft.guessed(format("that production has one broker, as in {}", source.name));
  if (deployment != nullptr) {
    table.parts = deployment->parts;
    table.variables = deployment->variables;
    if (deployment->version.starts_with("4."))
      table.alternatives.push_back(
          {"upgraded",
           {"true"},
           format("{}: a new cluster is assumed; one that was upgraded from Kafka 3 keeps its old "
                  "feature levels",
                  deployment->name)});
    if (table.parts.front().starts_with("---"))
      table.guesses.push_back(
          format("the cluster is a copy of what {} renders; run init again after changing it",
                 deployment->name));
    if (const auto servers = container_count(with_role(deployment->file.services, Role::zookeeper));
        servers > 0) {
      table.keys.emplace_back("zookeeper", std::to_string(servers));
      table.keys.emplace_back("zoo_cfg", toml_list(deployment->parts));
    }
  }
  if (deployment == nullptr || source.brokers == 0) {
    cap_replication(table, "offsets.topic.replication.factor", "3", brokers, draft);
    cap_replication(table, "default.replication.factor", "1", brokers, draft);
  }
  return draft.add(table);
}

/// Raises the replication factors that are written for a development cluster.
void raise_replication(DraftTable& table, const DraftedCluster& cluster, const Draft& draft) {
  if (cluster.is_local) return;
  auto readable = table;
  auto text = draft.text_of(readable);
  while (!text && draft.repair_text(readable)) text = draft.text_of(readable);
  if (!text) return;
  for (const auto& setting : config::parse_settings(*text).all) {
    if (!setting.name.ends_with(".replication.factor") || trimmed_value(setting.value) != "1" ||
        cluster.brokers == 1)
      continue;
    const auto line = format("{}={}", setting.name, cluster.safe_replicas());
    if (cluster.is_assumed && table.header == "[connect]")
      table.parts.push_back(line);  // part of the cluster's guess
    else
      table.override_with(line, format("the 1 in {} is taken for a development value",
                                       config::base_name(setting.at.file)));
  }
}

}  // namespace

bool lacks_sasl_users(const Draft& draft) { return !jaas_without_users(draft).empty(); }

std::string add_sasl_users(const std::map<std::string, std::string>& passwords, Draft& draft) {
  const auto parts = config::all_matches(
      draft.result().toml,
      R"re((?s)\n\[cluster\]\n.*?\nproperties = \K(?|("[^\n]*")|\[\s*(.*?),?\s*\])(?=\n\n[#\[]|\n\z))re");
  if (parts.empty()) return "[cluster] has no properties";
  auto list = "[\n  " + parts.front().groups[1] + ",\n";
  for (auto line : jaas_without_users(draft)) {
    for (const auto& [user, password] : passwords)
      line += format(R"( user_{}="{}")", user, password);
    list += format("  {},\n", toml_text(line + ";"));
  }
  return draft.amend(parts.front().begin, parts.front().end - parts.front().begin, list + "]");
}

DraftedCluster add_cluster(const Project& project, Draft& draft) {
  const auto source = cluster_source(project);
  report_other_services(project, source.deployment, draft);
  DraftedCluster cluster{.is_assumed = source.is_development, .source = source.name};
  std::string error;
  if (source.name.empty() && !project.unread_clusters.empty()) {
    error = project.unread_clusters.front();
  } else if (cluster.is_assumed) {
    if (const auto unread = add_assumed_cluster(source, draft); !unread.empty()) {
      draft.skipped(format("the development cluster in {}: {}", source.name, unread));
      error = add_assumed_cluster({}, draft);
    } else if (!source.name.empty()) {
      draft.found(
          format("a development cluster in {}; --environment with that name tests it as it is",
                 source.name));
    }
  } else {
    if (source.brokers > 0) cluster.brokers = source.brokers;
    if (source.brokers > 0) cluster.deployment = source.deployment;
    cluster.is_local = has_development_name(source.name) ||
                       (source.deployment == nullptr ? source.brokers > 0
                                                     : source.deployment->file.format ==
                                                           config::ConfigFile::Format::compose);
    error = add_own_cluster(source, cluster.brokers, draft);
    draft.found(format("Kafka: {} broker{} in {}", cluster.brokers, cluster.brokers == 1 ? "" : "s",
                       source.name));
  }
  if (!error.empty())
    draft.fail(format("your Kafka cluster cannot be read, so no scenario is written: {}", error));
  cluster.creates_topics =
      boolean_value(draft.settings_of("cluster").value("auto.create.topics.enable")).value_or(true);
  return cluster;
}

void assume_replicated_topics(DraftTable& connector, const DraftedCluster& cluster,
                              const Draft& draft) {
  const auto& file = connector.parts.front();
  const bool is_manifest = config::has_match(file, R"(^(?!.*compose).*\.ya?ml$)");
  if (file.find('\n') != std::string::npos) return;  // rendered by Helm or Kustomize
  if (has_development_name(file) ||
      (cluster.is_assumed && !is_manifest && !has_production_name(file)))
    raise_replication(connector, cluster, draft);
}

void add_workers(const Project& project, const DraftedCluster& cluster, Draft& draft) {
  DraftTable table{.header = "[connect]", .text_key = "properties"};
  const auto files = project.find(R"(\.properties$)", R"((?m)^offset\.storage\.(topic|file))");
  const auto* deployment = project.running(Role::worker, "KafkaConnect");
  const bool is_with_brokers = deployment != nullptr && deployment == cluster.deployment;
  if (deployment != nullptr) {
    table.parts = deployment->parts;
    table.variables = deployment->variables;
    if (const auto workers = container_count(with_role(deployment->file.services, Role::worker));
        workers > 1)
      table.keys = {{"workers", std::to_string(workers)}};
  } else if (!files.empty()) {
    table.parts = {files.front()->name};
    if (config::has_match(files.front()->text.text, R"((?m)^offset\.storage\.file)"))
      table.keys = {{"standalone", "true"}};
  }
  if (!table.parts.empty()) {
    const auto& name = deployment != nullptr ? deployment->name : table.parts.front();
    const bool looks_local = deployment != nullptr
                                 ? deployment->file.format == config::ConfigFile::Format::compose
                                 : cluster.is_assumed;
    if (has_development_name(name) || (looks_local && !has_production_name(name)))
      raise_replication(table, cluster, draft);
  }
  for (const auto* store : {"config", "offset", "status"}) {
    if (!is_with_brokers)
      cap_replication(table, format("{}.storage.replication.factor", store), "1", cluster.brokers,
                      draft);
  }
  if (const auto error = table.parts.empty() ? "no file configures one" : draft.add(table);
      error.empty()) {
    draft.found_workers(deployment != nullptr ? deployment->name : table.parts.front());
  } else {
    draft.add({.header = "[connect]",
               .guesses = {"a Connect worker with default settings: " + error},
               .part = "connect"});
  }
}

}  // namespace logquake::scenario::init
