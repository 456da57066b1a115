#include "scenarios/init/clients.h"

#include <algorithm>
#include <map>

#include "scenarios/init/application_search.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::init {
namespace {

bool add_client(DraftTable table, const FoundClient& client, const std::string& label,
                Draft& draft) {
  table.header = "[[workload]]";
  table.text_key = "properties";
  if (!client.settings_file.empty()) {
    table.parts = {client.settings_file};
  } else {
    table.guesses.push_back(
        client.source.empty()
            ? label + ", with default settings"
            : format("default settings for {}: source code is not read for settings", label));
  }
  if (client.settings_file.empty() && !client.group.empty())
    table.guesses.back() += "; auto.offset.reset=earliest";
  const auto error = draft.add(table);
  if (!error.empty()) draft.skipped(label + ": " + error, table.part);
  if (error.empty() && !client.source.empty())
    draft.found(format("{} in {}", label, client.source));
  return error.empty();
}

}  // namespace

void add_clients(const Project& project, const DraftedCluster& cluster, ConnectorTopics topics,
                 Draft& draft) {
  constexpr std::size_t most_producers = 6;
  auto application = find_application(project, draft);
  const auto created = draft.topics();
  std::map<std::string, FoundClient> producers;  // by topic
  for (const auto& producer : application.producers) {
    for (const auto& topic : producer.topics) producers.try_emplace(topic, producer);
  }
  const auto usual =
      application.producers.empty()
          ? FoundClient{}
          : FoundClient{.settings_file = application.producers.front().settings_file};
  for (const auto& group : application.groups) {
    for (const auto& topic : group.topics) producers.try_emplace(topic, usual);
  }
  if (producers.empty() && topics.written.empty()) {
    for (const auto& topic : created.empty() ? std::vector<std::string>{"events"} : created)
      producers.try_emplace(topic, usual);
  }
  topics.written.erase("");
  std::size_t count = 0;
  for (const auto& [topic, producer] : producers) {
    if (topics.written.contains(topic)) continue;
    if (++count > most_producers) {
      draft.skipped(format("topic {}: init writes at most {} producers", topic, most_producers));
      continue;
    }
    if (!cluster.creates_topics && std::ranges::count(created, topic) == 0)
      draft.add({.header = "[[topic]]",
                 .keys = {{"name", toml_text(topic)}},
                 .guesses = {format("topic {}: the brokers do not create it", topic)},
                 .part = "topic " + topic});
    DraftTable table{.keys = {{"type", toml_text("produce")},
                              {"topic", toml_text(topic)},
                              {"after", toml_text("10s")},
                              {"every", toml_text("200ms")}}};
    table.part = "producer of " + topic;
    if (producer.source.empty() && !producer.settings_file.empty())
      table.guesses = {
          format("a producer of {} with the settings of {}", topic, producer.settings_file)};
    if (add_client(table, producer, "a producer of " + topic, draft)) topics.written.insert(topic);
  }
  application.groups.push_back({.group = "reader"});
  for (const auto& group : application.groups) {
    std::vector<std::string> names;
    for (const auto& topic : topics.written) {
      if (group.source.empty() ? !topics.read.contains(topic)
                               : group.topics.empty() || group.topics.contains(topic))
        names.push_back(topic);
    }
    if (names.empty()) continue;
    DraftTable table{.keys = {{"type", toml_text("consume")},
                              {"group", toml_text(group.group)},
                              {"topics", toml_list(names)}}};
    table.part = "group " + group.group;
    if (group.topics.empty() && !group.source.empty())
      table.guesses = {format("the topics of group {}", group.group)};
    if (add_client(table, group, "consumer group " + group.group, draft))
      topics.read.insert(names.begin(), names.end());
  }
}

}  // namespace logquake::scenario::init
