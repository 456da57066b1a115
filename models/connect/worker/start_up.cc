#include "models/connect/worker/start_up.h"

#include <utility>

#include "models/client/admin.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

constexpr Duration creation_budget = 60s;  // default.api.timeout.ms
constexpr Duration creation_retry = 1s;    // chosen: the pause of TopicAdmin between attempts

Result<kafka::Admin> admin_of(const WorkerEnvironment& environment) {
  const WorkerConfig& config = environment.config;
  auto admin = kafka::Admin::create(
      environment.node,
      config.client_config(environment.bootstrap, config.group_id + "-admin", {}, ""));
  if (!admin.ok()) return Error{ErrorCode::config, admin.error().message};
  return std::move(admin).value();
}

/// Whether the topic was made; if not, it was there. Tries again while there are too few brokers,
/// or none that answers.
Result<bool> create_topic(sim::Node& node, kafka::Admin& admin, const StorageTopic& topic) {
  kafka::NewTopic wanted;
  wanted.name = topic.name;
  wanted.partitions = topic.partitions;
  wanted.replication = topic.replication;
  wanted.configs = {topic.settings.begin(), topic.settings.end()};
  wanted.configs["cleanup.policy"] = "compact";
  const Instant deadline = node.now() + creation_budget;
  for (;;) {
    const auto created = admin.create_topic(wanted);
    if (created.ok()) return true;
    if (created.is(kafka::ErrorCode::topic_already_exists)) return false;
    if (node.now() >= deadline) {
      return Error{ErrorCode::connect,
                   format("Error while attempting to create/find topic(s) '{}': {}", topic.name,
                          to_string(created.error()))};
    }
    node.sleep_for(creation_retry);
  }
}

// C-WRK-5.
Status check_cleanup_policy(kafka::Admin& admin, const StorageTopic& topic) {
  const auto settings = admin.describe_topic_configs(topic.name);
  if (!settings.ok()) return {};
  const auto policy = settings->find("cleanup.policy");
  const std::string found = policy == settings->end() ? "delete" : policy->second;
  if (found == "compact") return {};
  return Error{
      ErrorCode::config,
      format("Topic '{0}' supplied via the '{1}' property is required to have "
             "'cleanup.policy=compact' to guarantee consistency and durability of {2}, but found "
             "the topic currently has 'cleanup.policy={3}'. Continuing would likely result in "
             "eventually losing {2} and problems restarting this Connect cluster in the future. "
             "Change the '{1}' property in the Connect worker configurations to use a topic with "
             "'cleanup.policy=compact'.",
             topic.name, topic.property, topic.purpose, found)};
}

Status check_single_partition(kafka::Admin& admin, const StorageTopic& topic) {
  const auto description = admin.describe_topic(topic.name);
  if (!description.ok() || description->partitions.size() <= 1) return {};
  return Error{ErrorCode::config,
               format("Topic '{}' supplied via the '{}' property is required to have a single "
                      "partition in order to guarantee consistency of connector configurations, "
                      "but found {} partitions.",
                      topic.name, topic.property, description->partitions.size())};
}

}  // namespace

TopicLog::Settings log_settings(const WorkerEnvironment& environment, const StorageTopic& topic) {
  const WorkerConfig& config = environment.config;
  const std::string client_id =
      format("{}-{}", config.group_id, topic.property.substr(0, topic.property.find('.')));
  TopicLog::Settings log;
  log.topic = topic.name;
  if (environment.standalone_connectors)
    log.file = &topic == &config.offset_topic ? "connect.offsets" : "";
  // What stands under "producer." and the like is for the connectors' clients. Source: Apache Kafka
  // 3.7.0, KafkaConfigBackingStore, KafkaBasedLog.
  log.producer = config.client_config(environment.bootstrap, client_id,
                                      {{"acks", "all"},
                                       {"delivery.timeout.ms", "2147483647"},
                                       {"enable.idempotence", "false"},
                                       {"max.in.flight.requests.per.connection", "1"}},
                                      "");
  log.consumer = config.client_config(
      environment.bootstrap, client_id,
      {{"auto.offset.reset", "earliest"}, {"enable.auto.commit", "false"}}, "");
  log.producer.merge(kafka::Config(config.client_defaults.producer));
  log.consumer.merge(kafka::Config(config.client_defaults.consumer));
  log.reads_committed = config.is_exactly_once && &topic != &config.status_topic;
  if (config.has_transactional_leader && &topic == &config.config_topic)
    log.leader_id = "connect-cluster-" + config.group_id;
  return log;
}

Result<std::string> find_cluster_id(const WorkerEnvironment& environment) {
  auto admin = admin_of(environment);
  if (!admin.ok()) return admin.error();
  auto id = admin->cluster_id();
  if (id.ok()) return std::move(id).value();
  return Error{ErrorCode::connect,
               "Failed to connect to and describe Kafka cluster. Check worker's broker connection "
               "and security properties.: " +
                   to_string(id.error())};
}

Status ensure_internal_topics(const WorkerEnvironment& environment) {
  auto admin = admin_of(environment);
  if (!admin.ok()) return admin.error();
  const WorkerConfig& config = environment.config;
  for (const auto* topic : {&config.offset_topic, &config.status_topic, &config.config_topic}) {
    const auto created = create_topic(environment.node, admin.value(), *topic);
    if (!created.ok()) return created.error();
    if (created.value()) continue;
    if (auto checked = check_cleanup_policy(admin.value(), *topic); !checked.ok()) return checked;
    if (topic != &config.config_topic) continue;
    if (auto checked = check_single_partition(admin.value(), *topic); !checked.ok()) return checked;
  }
  return {};
}

}  // namespace logquake::connect
