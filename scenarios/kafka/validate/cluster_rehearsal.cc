#include "scenarios/kafka/validate/cluster_rehearsal.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "harness/document/table_reader.h"
#include "models/broker/config.h"
#include "models/broker/controller/topic_creation.h"
#include "models/connect/data/config_definition.h"
#include "scenarios/common/container_environment.h"
#include "sim/base/format.h"
#include "sim/base/properties_text.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

Place place_under(const Value& table, std::string_view key) {
  const auto* value = table.find(key);
  return value == nullptr ? table.place : value->place;
}

/// Source: ReplicationControlManager and AdminZkClient of Apache Kafka 3.7.0 say it in these words.
std::string too_many_replicas(int replicas, int brokers) {
  return format("Replication factor: {} larger than available brokers: {}", replicas, brokers);
}

/// Adds the problem where the properties of a table have the setting; where they do not, at the
/// table's `key`.
void fail_setting(const Value& table, Container container, const PropertiesText& read,
                  std::string_view setting, std::string_view key, const Phrase& why,
                  Problems& problems) {
  const ProblemCause cause{ProblemCause::Kind::fails_in_run};
  const auto* properties = table.find("properties");
  if (properties != nullptr && properties->is(Value::Kind::text)) {
    const auto text = without_variables(placed(*properties), container);
    if (const auto* entry = read.find(setting); entry != nullptr)
      return text.add_problem(problems, entry->value_place.offset, why, cause);
  }
  problems.add(place_under(table, key), why, cause);
}

void rehearse_groups(const KafkaPlan& plan, const kafka::BrokerConfig& config, const Value& cluster,
                     Problems& problems) {
  constexpr std::string_view setting = "offsets.topic.replication.factor";
  const int replicas = config.offsets_topic_replication_factor;
  const bool has_sink =
      std::any_of(plan.operations.connectors.begin(), plan.operations.connectors.end(),
                  [](const auto& body) { return body.find("Sink") != std::string::npos; });
  const bool has_consumers = !plan.consume.empty() || has_sink;
  const bool has_workers = plan.cluster.connect_workers > 0 && !plan.cluster.standalone_connectors;
  if (replicas <= plan.cluster.brokers || (!has_consumers && !has_workers)) return;
  fail_setting(
      cluster, Container::broker, plan.broker_text, setting, "brokers",
      format("cluster: no {} will ever start: {} for __consumer_offsets; set {}={} in "
             "the cluster's properties",
             has_consumers ? "consumer group" : "Connect worker",
             too_many_replicas(replicas, plan.cluster.brokers), setting, plan.cluster.brokers),
      problems);
}

void rehearse_transactions(const KafkaPlan& plan, const kafka::BrokerConfig& config,
                           const Value& cluster, Problems& problems) {
  constexpr std::string_view setting = "transaction.state.log.replication.factor";
  const int replicas = config.transaction_topic_replication_factor;
  const bool are_used = std::ranges::any_of(plan.produce,
                                            [](const auto& each) {
                                              return each.config.contains("transactional.id");
                                            }) ||
                        std::ranges::any_of(plan.consume, [](const auto& each) {
                          return each.workload.producer.contains("transactional.id");
                        });
  if (!are_used || replicas <= plan.cluster.brokers) return;
  fail_setting(
      cluster, Container::broker, plan.broker_text, setting, "brokers",
      format("cluster: no transaction will ever start: {} for __transaction_state; set {}={} in "
             "the cluster's properties",
             too_many_replicas(replicas, plan.cluster.brokers), setting, plan.cluster.brokers),
      problems);
}

/// A worker makes its three topics before it does anything else.
void rehearse_worker(const KafkaPlan& plan, const Value& connect, Problems& problems) {
  for (const auto* store : {"config", "offset", "status"}) {
    const auto setting = format("{}.storage.replication.factor", store);
    const auto replicas =
        number_value<std::int16_t>(connect::setting_in(plan.worker_settings, setting));
    if (!replicas || *replicas <= plan.cluster.brokers) continue;
    fail_setting(connect, Container::worker, plan.worker_text, setting, "properties",
                 format("connect.properties: {}: {}", setting,
                        too_many_replicas(*replicas, plan.cluster.brokers)),
                 problems);
  }
}

}  // namespace

void rehearse_topics(const KafkaPlan& plan, const Value& document, Problems& problems) {
  const auto* cluster = document.find("cluster");
  const auto config = broker_config_of(plan.cluster);
  if (cluster == nullptr || plan.cluster.brokers == 0 || !config) return;
  rehearse_groups(plan, *config, *cluster, problems);
  rehearse_transactions(plan, *config, *cluster, problems);
  if (const auto* connect = document.find("connect"); connect != nullptr)
    rehearse_worker(plan, *connect, problems);
  const auto* tables = document.find("topic");
  if (tables == nullptr || tables->elements().size() != plan.operations.topics.size()) return;
  std::set<std::string> names;
  for (std::size_t at = 0; at < tables->elements().size(); ++at) {
    const auto& table = tables->elements()[at];
    const auto& topic = plan.operations.topics[at];
    const auto fail = [&](std::string_view key, const std::string& why) {
      problems.add(place_under(table, key), Phrase("topic.{}.{}: {}", at, key, why));
    };
    if (topic.name.empty()) continue;  // that has been told
    if (const auto reason = kafka::reason_against_topic_name(topic.name)) fail("name", *reason);
    if (!names.insert(topic.name).second)
      fail("name", Phrase("Topic '{}' already exists", topic.name));
    const int replicas =
        topic.replication > 0 ? topic.replication : config->default_replication_factor;
    if (replicas > plan.cluster.brokers)
      fail("replicas", too_many_replicas(replicas, plan.cluster.brokers));
  }
}

}  // namespace logquake::scenario
