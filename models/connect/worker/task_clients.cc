#include "models/connect/worker/task_clients.h"

#include <algorithm>
#include <utility>

#include "models/connect/api/connector_plugin.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::connect {
namespace {

kafka::Config laid_over(kafka::Config config, const Properties& connector,
                        std::string_view prefix) {
  for (const auto& [name, value] : connector) {
    // A scenario has one cluster, whatever the connector calls it.
    if (name.starts_with(prefix) && !name.ends_with(".bootstrap.servers"))
      config[name.substr(prefix.size())] = value;
  }
  return config;
}

kafka::Config producer_called(const TaskClients& clients, const std::string& client_id) {
  auto config =
      laid_over(clients.worker.client_config(clients.bootstrap, client_id,
                                             {{"acks", "all"},
                                              {"max.in.flight.requests.per.connection", "1"},
                                              {"delivery.timeout.ms", "2147483647"},
                                              {"max.block.ms", "9223372036854775807"},
                                              {"enable.idempotence", "false"}},
                                             "producer."),
                clients.connector, "producer.override.");
  config.merge(kafka::Config(clients.worker.client_defaults.producer));
  return config;
}

}  // namespace

const TopicCreation& TopicCreation::rule_for(const std::string& topic) const {
  const auto matches = [&topic](const Regex& pattern) { return pattern.matches(topic); };
  for (const TopicCreation& group : groups) {
    if (std::ranges::any_of(group.included, matches) &&
        std::ranges::none_of(group.excluded, matches))
      return group;
  }
  return *this;
}

kafka::Config TaskClients::producer() const {
  return producer_called(*this, format("connector-producer-{}", id));
}

kafka::Config TaskClients::transactional_producer() const {
  auto config = producer();
  config["enable.idempotence"] = "true";
  config["transactional.id"] = transactional_id();
  return config;
}

std::string TaskClients::transactional_id() const { return format("{}-{}", worker.group_id, id); }

Duration TaskClients::transaction_interval() const {
  if (trimmed_value(setting_in(connector, "transaction.boundary")) != "interval") return {};
  const auto given = whole_number_value(setting_in(connector, "transaction.boundary.interval.ms"));
  constexpr std::int64_t longest = Duration::max() / 1ms;
  return given ? std::chrono::milliseconds(std::min(*given, longest))
               : worker.offset_flush_interval;
}

kafka::Config TaskClients::dead_letter_producer() const {
  return producer_called(*this, format("connector-dlq-producer-{}", id));
}

kafka::Config TaskClients::admin() const {
  return laid_over(
      worker.client_config(bootstrap, format("connector-adminclient-{}", id), {}, "admin."),
      connector, "admin.override.");
}

kafka::Config TaskClients::consumer() const {
  auto config = laid_over(worker.client_config(bootstrap, format("connector-consumer-{}", id),
                                               {{"group.id", "connect-" + id.connector},
                                                {"auto.offset.reset", "earliest"},
                                                {"enable.auto.commit", "false"}},
                                               "consumer."),
                          connector, "consumer.override.");
  config.merge(kafka::Config(worker.client_defaults.consumer));
  return config;
}

Result<TaskConverters> TaskClients::converters(const RegistryAccess& registry) const {
  // Naming the class resets the properties that the worker has for it.
  const auto converter = [&](const std::string& which) {
    return Converter::from_properties(connector.contains(which) ? connector : worker.properties,
                                      which, registry);
  };
  auto key = converter("key.converter");
  if (!key.ok()) return key.error();
  auto value = converter("value.converter");
  if (!value.ok()) return value.error();
  return TaskConverters{std::move(key).value(), std::move(value).value()};
}

Result<std::optional<TopicCreation>> TaskClients::topic_creation() const {
  const bool wants_it = std::any_of(connector.begin(), connector.end(), [](const auto& entry) {
    return entry.first.starts_with("topic.creation.");
  });
  const auto enabled = worker.properties.find("topic.creation.enable");
  const bool is_forbidden =
      enabled != worker.properties.end() && boolean_value(enabled->second) == false;
  if (!wants_it || is_forbidden) return std::optional<TopicCreation>();
  const auto parsed = topic_groups_definition(connector).parse(connector);
  if (!parsed.ok()) return parsed.error();
  const auto read_group = [&](const std::string& group) {
    const std::string prefix = format("topic.creation.{}.", group);
    const kafka::Config given = laid_over({}, connector, prefix);
    TopicCreation rule{
        .admin = admin(),
        .partitions = static_cast<std::int32_t>(parsed->integer(prefix + "partitions")),
        .replication = static_cast<std::int16_t>(parsed->integer(prefix + "replication.factor")),
        .configs = {given.begin(), given.end()}};
    for (const char* own : {"partitions", "replication.factor", "include", "exclude"})
      rule.configs.erase(own);
    if (group == "default") return rule;
    for (const auto& pattern : parsed->list(prefix + "include"))
      rule.included.push_back(Regex::parse(pattern).value());
    for (const auto& pattern : parsed->list(prefix + "exclude"))
      rule.excluded.push_back(Regex::parse(pattern).value());
    return rule;
  };
  TopicCreation creation = read_group("default");
  for (const auto& group : split_list(setting_in(connector, "topic.creation.groups")))
    creation.groups.push_back(read_group(group));
  return std::optional(std::move(creation));
}

}  // namespace logquake::connect
