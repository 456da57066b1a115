#include "scenarios/kafka/plan/cluster_reader.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>

#include "harness/scenario/default_platform.h"
#include "harness/scenario/stored_defaults.h"
#include "models/broker/config.h"
#include "models/zookeeper/zoo_cfg.h"
#include "scenarios/common/limits.h"
#include "scenarios/common/settings_text.h"
#include "scenarios/kafka/plan/bootstrap_servers.h"
#include "scenarios/kafka/plan/broker_reader.h"
#include "scenarios/kafka/plan/release_reader.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

// An ensemble's zoo.cfg lists its servers: here that says how many there are.
void read_zookeeper(TableReader& table, ClusterSettings& cluster) {
  read_settings(table, "zoo_cfg", UnknownSetting::fails, zookeeper::check_zoo_cfg);
  const auto placed = table.placed_text("zoo_cfg");
  std::int64_t listed = 0;
  std::size_t begin = 0;
  while (begin < placed.text.size()) {
    const auto end = std::min(placed.text.find('\n', begin), placed.text.size() - 1) + 1;
    const auto line = placed.text.substr(begin, end - begin);
    if (!line.starts_with("server.")) {
      cluster.zoo_cfg += line;
    } else if (line.find("observer") != std::string::npos) {
      placed.add_problem(
          table.problems(), begin,
          Phrase("cluster.zoo_cfg: observers are supported only in scenarios with [zookeeper]"));
    } else {
      ++listed;
    }
    begin = end;
  }
  const auto servers =
      table.integer("zookeeper", std::max<std::int64_t>(listed, 1), 1, most_zookeeper_servers);
  if (listed > 0 && servers != listed) {
    table.fail("zookeeper", Phrase("expected {}, the number of server.N lines in zoo_cfg, found {}",
                                   listed, servers));
  }
  cluster.zookeeper_servers = static_cast<int>(servers);
}

}  // namespace

void read_cluster(TableReader& root, KafkaPlan& plan) {
  plan.has_former_defaults = has_former_defaults(root.table_value());
  auto table = root.table("cluster");
  if (!table) return;
  auto& cluster = plan.cluster;
  read_zookeeper(*table, cluster);
  cluster.brokers = static_cast<int>(table->integer("brokers", 3, 1, most_brokers));
  for (const auto* key : {"runtime", "placement", "log_level", "release", "releases", "upgrade_to"})
    table->know(key);                                   // read by scenarios/real_kafka
  static_cast<void>(table->boolean("assumed", false));  // read by scenarios/platform
  if (table->has("release") && table->text("runtime") != "real")
    root.problems().notice_in(
        root.problems().file(), table->place_of("release"),
        R"(cluster.release chooses a real Kafka, but the brokers are models: set cluster.runtime = "real", or choose a model with cluster.version)",
        {ProblemCause::Kind::needs_real_runtime});
  for (const auto* key : {"releases", "upgrade_to"}) {
    if (table->has(key) && table->text("runtime") != "real")
      table->fail(key, Phrase("expected runtime = \"real\" with it"));
  }
  plan.has_ephemeral_storage = table->boolean("ephemeral_storage", false);
  plan.sends_bytes = table->boolean("as_bytes", false);
  cluster.broker_properties = settings_text(*table, "properties").text;
  // A stored scenario's single worker needed no group coordinator.
  if (const std::string setting = "offsets.topic.replication.factor";
      plan.has_former_defaults && root.has("connect") && cluster.brokers < 3 &&
      read_properties(cluster.broker_properties).find(setting) == nullptr)
    cluster.broker_properties += format("\n{}={}\n", setting, cluster.brokers);
  plan.broker_text = read_properties(cluster.broker_properties);
  const auto& parsed = plan.broker_text;
  read_release(*table, kafka_version_of(root.table_value()), parsed, cluster);
  plan.operations.brokers = cluster.brokers;
  plan.spare_brokers =
      static_cast<int>(table->integer("spare_brokers", 0, 0, most_brokers - cluster.brokers));
  cluster.brokers += plan.spare_brokers;
  if (plan.spare_brokers > 0 && table->text("runtime", "model") != "model")
    table->fail("spare_brokers", Phrase("expected modelled brokers, found a `runtime`"));
  read_racks(*table, plan);
  plan.is_administered = table->boolean("administered", false);
  plan.operations.admin = {
      {"bootstrap.servers", addresses_text(Cluster(cluster).bootstrap_servers())},
      {"client.id", "operator"}};
  const auto report = kafka::check_broker_settings(parsed);
  report_settings(*table, "properties", UnknownSetting::fails, report);
  plan.broker_settings = report.settings;
  const auto config = kafka::BrokerConfig::of_release(plan.cluster.release, report.settings);
  if (!config) {
    if (report.ok()) table->fail("properties", config.error().message);
    return;
  }
  plan.durability = {
      .replicas = config->default_replication_factor,
      .min_insync_replicas = config->topic_defaults.min_insync_replicas,
      .unclean_leader_election = config->topic_defaults.unclean_leader_election_enable};
  plan.most_min_insync = config->topic_defaults.min_insync_replicas;
}

void read_topics(TableReader& root, KafkaPlan& plan) {
  auto& durability = plan.durability;
  for (auto& table : root.tables("topic")) {
    kafka::NewTopic topic;
    topic.name = table.required_text("name");
    topic.partitions =
        static_cast<std::int32_t>(table.integer("partitions", -1, 1, most_partitions));
    topic.replication = static_cast<std::int16_t>(table.integer("replicas", -1, 1, most_brokers));
    const auto report =
        read_settings(table, "properties", UnknownSetting::fails, kafka::check_topic_settings);
    topic.configs = report.settings;
    if (const auto valid = kafka::TopicConfig{}.with(topic.configs); !valid) {
      if (report.ok()) table.fail("properties", valid.error().message);
    } else if (topic.configs.contains("min.insync.replicas")) {
      durability.min_insync_replicas =
          std::min(durability.min_insync_replicas, valid->min_insync_replicas);
      plan.most_min_insync = std::max(plan.most_min_insync, valid->min_insync_replicas);
      if (!plan.is_administered && topic.replication >= valid->min_insync_replicas)
        plan.own_min_insync[topic.name] = valid->min_insync_replicas;
    }
    if (topic.replication > 0)
      durability.replicas = std::min<int>(durability.replicas, topic.replication);
    if (plan.cluster.brokers == 0) root.fail("topic", Phrase("a topic needs a [cluster]"));
    plan.operations.topics.push_back(std::move(topic));
  }
}

}  // namespace logquake::scenario
