#include "scenarios/platform/swarm_targets.h"

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <string_view>

#include "models/broker/config.h"
#include "models/cluster.h"
#include "models/protocol/internal_topics.h"
#include "scenarios/common/nodes.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "scenarios/kafka/workloads/admin_actions.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

// Where something is decided, promised or half done.
constexpr std::array<std::string_view, 21> broker_moments{
    "broker.batch-appended",   "broker.became-follower",
    "broker.became-leader",    "broker.high-watermark-advanced",
    "broker.isr-expanded",     "broker.isr-shrank",
    "broker.leader-elected",   "broker.log-flushed",
    "broker.log-loaded",       "broker.log-recovered",
    "broker.offset-committed", "broker.produce-acknowledged",
    "broker.registered",       "broker.segment-rolled",
    "broker.started",          "broker.truncated",
    "controller.elected",      "controller.live-brokers-changed",
    "group.commit-admitted",   "group.loaded",
    "group.state-changed"};
constexpr std::array<std::string_view, 3> zookeeper_moments{
    "zookeeper.session-created", "zookeeper.session-expired", "zookeeper.write-acknowledged"};
constexpr std::array<std::string_view, 5> connect_moments{
    "connect.record-produced", "connect.record-read", "connect.sink-put-completed",
    "connect.source-offsets-committed", "connect.task-started"};
constexpr std::array<std::string_view, 1> database_moments{"database.transaction-committed"};

constexpr std::int32_t most_offices_of_a_topic = 4;  // chosen: of one topic; the others fare alike

void add_topic(std::string_view topic, std::int32_t partitions, FaultTargets& targets) {
  for (std::int32_t partition = 0; partition < std::min(partitions, most_offices_of_a_topic);
       ++partition)
    targets.leader_roles.push_back(format("leader-of:{}-{}", topic, partition));
}

/// The topics that the sinks read: sources make them while the platform runs.
std::set<std::string> topics_of_sinks(const PlannedConnectors& connectors) {
  std::set<std::string> topics;
  for (const auto& connector : connectors.declared) {
    const auto found = connector.config.find("topics");
    if (found == connector.config.end()) continue;
    std::string_view left = found->second;
    while (!left.empty()) {
      const auto comma = std::min(left.find(','), left.size());
      topics.emplace(left.substr(0, comma));
      left.remove_prefix(std::min(comma + 1, left.size()));
    }
  }
  return topics;
}

void add_offices(const KafkaPlan& plan, const PlannedConnectors& connectors,
                 FaultTargets& targets) {
  targets.leader_roles.emplace_back("controller");
  if (plan.cluster.connect_workers > 1) {
    targets.leader_roles.emplace_back("connect-leader");
    targets.leader_roles.emplace_back("connect-follower");
  }
  if (plan.cluster.zookeeper_servers > 1) targets.leader_roles.emplace_back("zk-leader");
  for (const auto& topic : plan.operations.topics)
    add_topic(topic.name, std::max(topic.partitions, 1), targets);
  for (const auto& topic : topics_of_sinks(connectors)) add_topic(topic, 1, targets);
  // Whoever leads the partition of a group's records coordinates the group.
  std::set<std::string> groups;
  for (const auto& group : plan.consume) groups.insert(group.workload.config.at("group.id"));
  for (const auto& connector : plan.operations.names) groups.insert("connect-" + connector);
  const auto config = broker_config_of(plan.cluster);
  if (!config) return;  // that has been told
  for (const auto& group : groups) {
    targets.leader_roles.push_back(
        format("leader-of:{}-{}", kafka::offsets_topic,
               kafka::partition_of_group(group, config->offsets_topic_num_partitions)));
  }
}

/// What has only one copy does not get a new disk.
void spare_only_copies(const KafkaPlan& plan, FaultTargets& targets) {
  constexpr int ensemble = 3;  // below that no majority is left without one
  for (auto& target : targets.nodes) {
    const bool has_copies = target.group == "zookeeper" ? plan.cluster.zookeeper_servers >= ensemble
                                                        : target.group != "database";
    // With static voters a wiped one may vote twice, and Kafka promises nothing (K-KR-50).
    const bool is_voter =
        target.group == "kraft" ||
        (plan.cluster.release.features.kraft && !plan.cluster.has_separate_controllers &&
         target.group == "broker" &&
         broker_of_node(target.node) <= kafka::BrokerId(plan.cluster.controllers));
    if (!has_copies || is_voter) target.spared.emplace_back("wipe_disk");
  }
}

/// What changes topics and takes nothing from them that somebody waits for.
void add_administration(const KafkaPlan& plan, FaultTargets& targets) {
  const auto add = [&targets](std::string_view action, std::string argument) {
    targets.admin_operations.push_back({std::string(action), std::move(argument)});
  };
  constexpr std::int32_t most_growth = 2;  // chosen: partitions that a topic may get
  for (const auto& topic : plan.operations.topics) {
    const auto partitions = std::max(topic.partitions, 1);
    for (std::int32_t more = 1; more <= most_growth; ++more)
      add("grow-topic", format("{} partitions={}", topic.name, partitions + more));
    for (const auto* setting :
         {"segment.bytes=16384", "segment.bytes=", "max.message.bytes=200000"})
      add(set_topic_action, format("{} {}", topic.name, setting));
    for (std::int32_t partition = 0; partition < std::min(partitions, 2); ++partition) {
      add("elect-leader", format("{}-{}", topic.name, partition));
      add("delete-records", format("{}-{} before=5", topic.name, partition));
      add(move_partition_action, format("{}-{}", topic.name, partition));  // back
      for (int first = 1; first <= plan.cluster.brokers; ++first) {
        std::string brokers;
        for (int at = 0; at < std::min(plan.cluster.brokers, 3); ++at)
          brokers +=
              format("{}{}", at == 0 ? "" : ",", (first + at - 1) % plan.cluster.brokers + 1);
        add(move_partition_action, format("{}-{} to={}", topic.name, partition, brokers));
      }
    }
  }
  add(set_brokers_action, "all log.cleaner.backoff.ms=1000");
}

void add_deeds(const KafkaPlan& plan, FaultTargets& targets) {
  const bool has_zookeeper = !plan.cluster.release.features.kraft;
  for (const auto& broker : Cluster(plan.cluster).broker_nodes()) {
    targets.admin_operations.push_back({std::string(stop_broker_action), broker});
    if (has_zookeeper) targets.admin_operations.push_back({"expire-session", broker});
  }
  if (plan.cluster.connect_workers > 1) {
    for (const auto& worker : Cluster(plan.cluster).connect_nodes())
      targets.admin_operations.push_back({std::string(stop_worker_action), worker});
  }
  if (has_zookeeper) targets.admin_operations.push_back({"remove-znode", "/controller"});
  targets.admin_operations.push_back(
      {"impersonate", broker_node(kafka::BrokerId(1))});  // is refused
  for (const auto& connector : plan.operations.names)
    targets.admin_operations.push_back({"restart-connector", connector});
  if (plan.is_administered) add_administration(plan, targets);
}

}  // namespace

void add_swarm_targets(const KafkaPlan& plan, const PlannedConnectors& connectors,
                       FaultTargets& targets) {
  const auto add = [&targets](const auto& facts, std::string_view group) {
    for (const auto fact : facts)
      targets.moments.push_back({std::string(fact), std::string(group)});
  };
  spare_only_copies(plan, targets);
  for (const auto& target : targets.nodes) {
    if (target.group == "consumer") targets.clients.push_back(target.node);
  }
  if (plan.cluster.brokers > 0) {
    add_offices(plan, connectors, targets);
    add_deeds(plan, targets);
    add(broker_moments, "broker");
  }
  if (plan.cluster.release.features.kraft) {
    add(std::array<std::string_view, 2>{"kraft.role-changed", "kraft.broker-state-changed"},
        plan.cluster.has_separate_controllers ? "kraft" : "broker");
  } else if (plan.cluster.brokers > 0) {
    add(zookeeper_moments, "zookeeper");
    // Somebody is elected, and has yet to hear of it.
    targets.moments.push_back({"zookeeper.znode-created", "zookeeper", {{"path", "/controller"}}});
  }
  if (plan.cluster.connect_workers > 0) add(connect_moments, "connect");
  if (!plan.cluster.databases.empty()) add(database_moments, "database");
}

}  // namespace logquake::scenario
