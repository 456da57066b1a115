#include "scenarios/init/cluster.h"

#include <algorithm>

#include "scenarios/config/patterns.h"
#include "scenarios/config/strimzi.h"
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

/// A second compose file may create topics, or override the brokers' settings.
bool may_configure_kafka(const Project& project, const Deployment& deployment) {
  const auto file = std::ranges::find(project.files, deployment.name, &ProjectFile::name);
  return with_role(deployment.file.services, Role::worker).empty() &&
         config::has_match(file->text.text,
                           "kafka-topics|KAFKA_(CFG_|DEFAULT|MIN|NUM|UNCLEAN|CREATE)");
}

void report_other_services(const Project& project, const Deployment* used, Draft& draft) {
  std::vector<std::string> other_files;
  for (const auto& deployment : project.deployments) {
    if (used != nullptr && &deployment != used) {
      if (!with_role(deployment.file.services, Role::broker).empty())
        other_files.push_back(deployment.name);
      else if (may_configure_kafka(project, deployment))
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

int broker_count(const Project& project, const Deployment& deployment) {
  const auto clusters = resources_of(deployment.file.documents, "Kafka");
  if (clusters.empty()) return container_count(with_role(deployment.file.services, Role::broker));
  const auto own = strimzi_broker_count(clusters.front(), deployment.file.documents);
  int pooled = 0;
  for (const auto& other : project.deployments)
    pooled += strimzi_broker_count({}, other.file.documents);
  return own > 0 ? own : pooled;
}

}  // namespace

DraftedCluster add_cluster(const Project& project, Draft& draft) {
  const auto* deployment = project.running(Role::broker, "Kafka");
  const auto files = project.find(R"((^|/)server[-_.]?\d*\.properties$)");
  report_other_services(project, deployment, draft);
  DraftTable table{.header = "[cluster]", .text_key = "properties"};
  int brokers = 0;
  if (deployment != nullptr) {
    table.parts = {deployment->name};
    brokers = broker_count(project, *deployment);
    if (const auto servers = container_count(with_role(deployment->file.services, Role::zookeeper));
        servers > 0)
      table.keys = {{"zookeeper", std::to_string(servers)},
                    {"zoo_cfg", toml_list({deployment->name})}};
  } else if (!files.empty()) {
    table.parts = {files.front()->name};
  }
  if (brokers == 0) {
    brokers = 3;
    table.guesses.emplace_back("3 brokers");
  }
  table.part = "cluster";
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
    draft.found(
        format("Kafka: {} broker{} in {}", brokers, brokers == 1 ? "" : "s", table.parts.front()));
  for (const auto& other : project.deployments) {
    if (&other == deployment || resources_of(other.file.documents, "KafkaTopic").empty()) continue;
    if (const auto error = draft.add({"[[topic]]", {}, {}, "properties", {other.name}});
        !error.empty())
      draft.skipped(other.name + ": " + error);
  }
  if (const auto topics = draft.topics(); !topics.empty()) draft.found("topics: " + joined(topics));
  return {brokers, boolean_value(draft.settings_of("cluster").value("auto.create.topics.enable"))
                       .value_or(true)};
}

void add_workers(const Project& project, const DraftedCluster& cluster, Draft& draft) {
  DraftTable table{.header = "[connect]", .text_key = "properties"};
  const auto files = project.find(R"(\.properties$)", R"((?m)^offset\.storage\.(topic|file))");
  if (const auto* deployment = project.running(Role::worker, "KafkaConnect")) {
    table.parts = {deployment->name};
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
    draft.found("Kafka Connect: " + table.parts.front());
  } else {
    draft.add({.header = "[connect]",
               .guesses = {"a Connect worker with default settings: " + error},
               .part = "connect"});
  }
}

}  // namespace logquake::scenario::init
