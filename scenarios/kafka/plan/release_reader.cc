#include "scenarios/kafka/plan/release_reader.h"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <vector>

#include "harness/scenario/default_platform.h"
#include "scenarios/common/limits.h"
#include "scenarios/common/settings_text.h"
#include "sim/base/contains.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario {

namespace {

void read_features(TableReader& table, kafka::Release& release) {
  auto& features = release.features;
  if (table.boolean("upgraded", false)) {
    features.transaction_version = 0;
    features.eligible_leader_replicas = false;
  }
  features.transaction_version =
      static_cast<int>(table.integer("transaction_version", features.transaction_version, 0, 2));
  features.eligible_leader_replicas =
      table.boolean("eligible_leader_replicas", features.eligible_leader_replicas);
  if (release.is_kafka_4()) return;
  if (features.transaction_version > 0)
    table.fail("transaction_version", Phrase("expected 0, or version = \"4.0\" or later"));
  if (features.eligible_leader_replicas)
    table.fail("eligible_leader_replicas", Phrase("expected false, or version = \"4.0\" or later"));
}

void read_controllers(TableReader& table, ClusterSettings& cluster,
                      std::map<std::string, std::string> properties) {
  const auto roles = list_value(properties["process.roles"]);
  cluster.has_separate_controllers =
      table.boolean("separate_controllers", roles == std::vector<std::string>{"broker"});
  const std::int64_t most = cluster.has_separate_controllers
                                ? most_zookeeper_servers
                                : std::min<std::int64_t>(cluster.brokers, most_zookeeper_servers);
  const auto listed =
      std::ssize(list_value(properties[properties.contains("controller.quorum.voters")
                                           ? "controller.quorum.voters"
                                           : "controller.quorum.bootstrap.servers"]));
  const std::int64_t usual = most < 3 ? 1 : 3;
  cluster.controllers = static_cast<int>(table.integer(
      "controllers", listed > 0 ? std::min<std::int64_t>(listed, most) : usual, 1, most));
}

void notice_removed_settings(TableReader& table, const PropertiesText& parsed,
                             const kafka::Release& release) {
  const auto placed = settings_text(table, "properties");
  for (const auto& entry : parsed.entries) {
    const bool is_of_zookeeper =
        entry.key.starts_with("zookeeper.") || entry.key == "inter.broker.protocol.version";
    if (release.has_removed(entry.key) || is_of_zookeeper)
      placed.add_notice(table.problems(), entry.key_place.offset,
                        format("cluster.properties: {} has no effect in Kafka {} with KRaft",
                               entry.key, release.name),
                        {.is_informative = true});
  }
}

}  // namespace

void read_release(TableReader& table, const std::string& usual_version,
                  const PropertiesText& parsed, ClusterSettings& cluster) {
  auto properties = parsed.values();
  const auto names = kafka::release_names();
  const auto version = table.choice(
      "version", names,
      contains(names, usual_version) ? std::string_view(usual_version) : default_kafka_version);
  const bool is_kafka_4 = version >= "4.0";
  const auto is_set = [&properties](const char* name) {
    return properties.contains(name) && !properties[name].empty();
  };
  const bool has_roles = is_set("process.roles") || is_set("controller.quorum.voters");
  const bool names_zookeeper = table.has("zookeeper") || table.has("zoo_cfg");
  const bool asks_for_kraft =
      is_kafka_4 ||
      (!names_zookeeper && (has_roles || table.text("runtime") == "real" ||
                            table.has("controllers") || table.has("separate_controllers")));
  const bool is_kraft = table.choice("quorum", {"zookeeper", "kraft"},
                                     asks_for_kraft ? "kraft" : "zookeeper") == "kraft";
  if (is_kafka_4 && !is_kraft)
    table.fail("quorum",
               Phrase("Kafka {} has no ZooKeeper mode: expected \"kraft\", or version = \"3.9\"",
                      version));
  cluster.release = kafka::release_named(version, is_kraft || is_kafka_4);
  cluster.release.has_further_apis = table.text("runtime") == "real";
  if (version != "3.7" && version != "4.3" && table.text("runtime") != "real")
    table.problems().leave_out(
        format("what else is particular to Kafka {}: the model has its features and defaults, and "
               "otherwise behaves as {}",
               version, is_kafka_4 ? "4.3.1" : "3.7.0"));
  if (const auto& level = properties["inter.broker.protocol.version"];
      !is_kraft && level.substr(0, version.size()) > version && kafka::ProtocolLevel::of(level))
    table.fail("properties",
               Phrase("inter.broker.protocol.version={} needs cluster.version = \"{}\"", level,
                      level.substr(0, version.size())));
  read_features(table, cluster.release);
  read_controllers(table, cluster, properties);
  // Only notices, so that `--vary cluster.quorum` can compare both on one file.
  for (const auto* key : is_kraft ? std::array{"zookeeper", "zoo_cfg"}
                                  : std::array{"controllers", "separate_controllers"}) {
    if (table.has(key))
      table.problems().notice(table.place_of(key),
                              format("cluster.{} has no effect: the cluster runs with {}", key,
                                     is_kraft ? "KRaft" : "ZooKeeper"));
  }
  if (const auto policy = lower_case(properties["group.consumer.migration.policy"]);
      is_kafka_4 && !policy.empty() && policy != "bidirectional")
    table.problems().notice(table.place_of("properties"),
                            format("group.consumer.migration.policy={} is not simulated: groups "
                                   "may mix both protocols, as with bidirectional",
                                   policy));
  if (is_kraft) {
    cluster.zookeeper_servers = 0;
    notice_removed_settings(table, parsed, cluster.release);
  } else if (has_roles) {
    table.problems().notice(
        table.place_of("properties"),
        "cluster.properties are those of a KRaft broker, but the scenario chooses ZooKeeper");
  }
}

}  // namespace logquake::scenario
