#include "scenarios/init/cluster.h"

#include <algorithm>

#include "scenarios/config/patterns.h"
#include "scenarios/config/strimzi.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::init {
namespace {

using config::Role;

/// With more replicas than brokers the topic is never created, and nothing would be tested.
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
        draft.skipped(format("service {}: {} is not modelled", service.name, system),
                      "service " + service.name);
      } else if (role_of(service) == Role::other) {
        names.push_back(service.name);
      }
    }
    if (!names.empty())
      draft.skipped(format("other services of {}: {}", deployment.name, joined(names)));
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
  const auto* deployment = !project.deployments.empty() && project.deployments.front().has_cluster
                               ? project.deployments.data()
                               : nullptr;
  const auto files = project.find(R"((^|/)server[-_.]?\d*\.properties$)");
  report_other_services(project, deployment, draft);
  DraftTable table{.header = "[cluster]", .text_key = "properties"};
  int brokers = 0;
  if (deployment != nullptr) {
    table.parts = deployment->parts;
    table.variables = deployment->variables;
    brokers = deployment->brokers;
    if (table.parts.front().starts_with("---"))
      table.guesses.push_back(
          format("the cluster is a copy of what {} renders; run init again after changing it",
                 deployment->name));
    if (brokers == 1)
      draft.guessed(
          "that production is like this development cluster with one broker; give init "
          "production's files, or the output of kafka-topics --describe");
    if (const auto servers = container_count(with_role(deployment->file.services, Role::zookeeper));
        servers > 0)
      table.keys = {{"zookeeper", std::to_string(servers)},
                    {"zoo_cfg", toml_list(deployment->parts)}};
  } else if (!files.empty()) {
    table.parts = {files.front()->name};
    // Kafka's sample file is for one broker; a local cluster has a file for each.
    if (files.size() > 1 ||
        config::has_match(files.front()->text.text,
                          R"((?m)^offsets\.topic\.replication\.factor *= *1\b)")) {
      brokers = static_cast<int>(std::ranges::count_if(files, [&](const auto* each) {
        return config::path_beside(each->name, ".") ==
               config::path_beside(files.front()->name, ".");
      }));
      table.guesses.push_back(format("brokers = {}, one for each server.properties", brokers));
    }
  }
  if (brokers == 0) {
    brokers = 3;
    table.guesses.emplace_back("3 brokers");
  }
  table.part = "cluster";
  // Only a compose file leaves the number to the scenario.
  if (deployment == nullptr || deployment->brokers == 0 ||
      deployment->file.format == config::ConfigFile::Format::compose)
    table.keys.insert(table.keys.begin(), {"brokers", std::to_string(brokers)});
  cap_replication(table, "offsets.topic.replication.factor", "3", brokers, draft);
  cap_replication(table, "default.replication.factor", "1", brokers, draft);
  if (table.parts.empty())
    table.guesses = {"3 brokers with Kafka's default settings: no file configures a broker"};
  const auto unreadable = table.parts.empty() && !project.unread_clusters.empty()
                              ? project.unread_clusters.front()
                              : draft.add(table);
  if (!unreadable.empty()) {
    draft.fail(
        format("your Kafka cluster cannot be read, so no scenario is written: {}", unreadable));
    return {brokers, true};
  }
  if (!table.parts.empty())
    draft.found(format("Kafka: {} broker{} in {}", brokers, brokers == 1 ? "" : "s",
                       deployment != nullptr ? deployment->name : table.parts.front()));
  return {brokers, boolean_value(draft.settings_of("cluster").value("auto.create.topics.enable"))
                       .value_or(true)};
}

void add_workers(const Project& project, const DraftedCluster& cluster, Draft& draft) {
  DraftTable table{.header = "[connect]", .text_key = "properties"};
  const auto files = project.find(R"(\.properties$)", R"((?m)^offset\.storage\.(topic|file))");
  const auto* deployment = project.running(Role::worker, "KafkaConnect");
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
  for (const auto* store : {"config", "offset", "status"})
    cap_replication(table, format("{}.storage.replication.factor", store), "1", cluster.brokers,
                    draft);
  if (const auto error = table.parts.empty() ? "no file configures one" : draft.add(table);
      error.empty()) {
    draft.found("Kafka Connect: " +
                (deployment != nullptr ? deployment->name : table.parts.front()));
  } else {
    draft.add({.header = "[connect]",
               .guesses = {"a Connect worker with default settings: " + error},
               .part = "connect"});
  }
}

}  // namespace logquake::scenario::init
