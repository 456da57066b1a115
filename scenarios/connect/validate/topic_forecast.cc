#include "scenarios/connect/validate/topic_forecast.h"

#include <algorithm>
#include <utility>

#include "models/broker/config.h"
#include "models/protocol/internal_topics.h"
#include "scenarios/connect/plan/command_reader.h"
#include "sim/base/format.h"
#include "sim/base/properties_text.h"
#include "sim/base/setting_values.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

std::string value_in(const std::map<std::string, std::string>& config, const std::string& key) {
  const auto found = config.find(key);
  return found == config.end() ? std::string() : found->second;
}

}  // namespace

TopicForecast::TopicForecast(const KafkaPlan& plan, const std::vector<PlacedConnector>& connectors,
                             const DatabaseTrial& databases) {
  if (plan.cluster.brokers == 0) return;
  const auto config = broker_config_of(plan.cluster);
  const auto brokers = config ? *config : kafka::BrokerConfig{};
  topics_[std::string(kafka::offsets_topic)] = {.partitions = brokers.offsets_topic_num_partitions,
                                                .is_internal = true};
  topics_[std::string(kafka::transactions_topic)] = {
      .partitions = brokers.transaction_topic_num_partitions, .is_internal = true};
  for (const auto& topic : plan.operations.topics) {
    if (topic.name.empty()) continue;  // that has been told
    topics_[topic.name] = {
        .partitions = topic.partitions > 0 ? topic.partitions : brokers.num_partitions,
        .is_declared = true};
  }
  if (plan.cluster.connect_workers > 0) add_storage(plan.worker_settings);
  const ExpectedTopic usual{.partitions = brokers.num_partitions};
  for (const auto& producer : plan.produce)
    topics_.try_emplace(producer.topic, usual).first->second.is_written = true;
  for (const auto& group : plan.consume) {
    if (!group.workload.to.empty())
      topics_.try_emplace(group.workload.to, usual).first->second.is_written = true;
  }
  for (const auto& terminal : plan.commands) {
    for (const auto& command : terminal.commands) add_command(command, usual);
  }
  for (const auto& connector : connectors) {
    if (const auto dead = connector.value("errors.deadletterqueue.topic.name"); !dead.empty())
      topics_.try_emplace(dead, ExpectedTopic{.partitions = 1}).first->second.is_written = true;
    if (connector.is_source()) add_source(connector, databases, brokers.num_partitions);
  }
  // Whoever reads a topic that is not there has it made, with the brokers' defaults.
  for (const auto& connector : connectors) {
    for (const auto& [topic, table] : connector.tables_written()) topics_.try_emplace(topic, usual);
  }
  for (const auto& group : plan.consume) {
    for (const auto& topic : group.workload.topics) topics_.try_emplace(topic, usual);
  }
}

void TopicForecast::add_storage(const std::map<std::string, std::string>& worker) {
  const std::pair<std::string, std::int32_t> stores[] = {
      {"config", 1}, {"offset", 25}, {"status", 5}};
  for (const auto& [store, usual] : stores) {
    const auto named = value_in(worker, store + ".storage.topic");
    const auto partitions =
        number_value<std::int32_t>(value_in(worker, store + ".storage.partitions"));
    const auto usual_name = format("connect-{}{}", store, store == "status" ? "" : "s");
    topics_[named.empty() ? usual_name : named] = {
        .partitions = store == "config" ? 1 : partitions.value_or(usual), .is_internal = true};
  }
}

void TopicForecast::add_command(const kafka::tools::TypedCommand& command,
                                const ExpectedTopic& usual) {
  const bool writes = command.tool == "kafka-console-producer";
  if (!writes && command.tool != "kafka-topics") return;
  for (const auto& name : values_of(command, "--topic")) {
    const auto counts = values_of(command, "--partitions");
    const auto [topic, is_new] = topics_.try_emplace(name, usual);
    if (!counts.empty()) topic->second.partitions = parse_number<std::int32_t>(counts.front());
    if (writes) topic->second.is_written = true;
  }
}

void TopicForecast::add_source(const PlacedConnector& connector, const DatabaseTrial& databases,
                               std::int32_t default_partitions) {
  const auto names = connector.topics_written(databases);
  const bool has_query = !connector.value("query").empty();
  // A log-based connector also writes those of its schemas, and of tables that are made later.
  if (connector.is_log_based() ||
      names.size() < (has_query ? 1 : connector.tables_read(databases).size()))
    is_complete_ = false;
  for (const auto& name : names) {
    auto& topic = topics_[name];
    const auto wanted = connector.value("topic.creation.default.partitions");
    if (!topic.is_declared)
      topic.partitions = wanted.empty() ? default_partitions : number_value<std::int32_t>(wanted);
    if (topic.partitions && *topic.partitions < 1) topic.partitions = default_partitions;
    if (!topic.is_declared && !connector.value("topic.creation.groups").empty())
      topic.partitions.reset();
    topic.is_written = true;
  }
}

std::vector<std::string> TopicForecast::written() const {
  std::vector<std::string> names;
  for (const auto& [name, topic] : topics_) {
    if (topic.is_declared || topic.is_written) names.push_back(name);
  }
  return names;
}

std::string TopicForecast::trouble_with_reading(const std::string& topic) const {
  const auto found = topics_.find(topic);
  const bool is_fed =
      found != topics_.end() &&
      (found->second.is_declared || found->second.is_written || found->second.is_internal);
  if (!is_complete_ || is_fed) return {};
  return format("nothing writes to a topic \"{}\"{}", topic, suggestion(topic, written()));
}

std::string TopicForecast::remark_on_writing(const std::string& topic) const {
  std::vector<std::string> declared;
  for (const auto& [name, each] : topics_) {
    if (each.is_declared) declared.push_back(name);
  }
  const auto near = nearest(topic, declared);
  if (!near || *near == topic) return {};
  return format(
      "there is no [[topic]] \"{}\", so the brokers auto-create it with their defaults; did you "
      "mean \"{}\"?",
      topic, *near);
}

std::vector<std::string> TopicForecast::names() const {
  std::vector<std::string> names;
  for (const auto& [name, topic] : topics_) {
    if (!topic.is_internal) names.push_back(name);
  }
  return names;
}

std::string TopicForecast::trouble_with_partition(const std::string& partition) const {
  if (!is_complete_) return {};
  if (const auto topic = topics_.find(partition); topic != topics_.end()) {
    return format("\"{}\" is a topic; add the partition number, as in \"{}-0\"", partition,
                  partition);
  }
  const auto dash = partition.rfind('-');
  const auto name = partition.substr(0, std::min(dash, partition.size()));
  const auto number = dash == std::string::npos
                          ? std::nullopt
                          : number_value<std::int32_t>(partition.substr(dash + 1));
  const auto topic = topics_.find(name);
  if (number && topic != topics_.end()) {
    const auto partitions = topic->second.partitions;
    if (!partitions || (*number >= 0 && *number < *partitions)) return {};
    return format("the topic \"{}\" has {} partition{}: expected {}-0{}", name, *partitions,
                  *partitions == 1 ? "" : "s", name,
                  *partitions == 1 ? std::string() : format(" to {}-{}", name, *partitions - 1));
  }
  std::vector<std::string> known;
  for (const auto& each : names()) known.push_back(each + "-0");
  if (known.empty()) return format("no partition \"{}\" will exist: there is no topic", partition);
  const auto wanted = number ? partition : partition + "-0";
  const auto near = nearest(wanted, known);
  return format("no partition \"{}\" will exist; {} {} {}", partition,
                near ? format("did you mean \"{}\"? There", *near) : std::string("there"),
                known.size() == 1 ? "is" : "are", quoted_list(known));
}

}  // namespace logquake::scenario
