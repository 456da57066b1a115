#include "scenarios/connect/plan/placed_connector.h"

#include <algorithm>
#include <utility>

#include "models/connect/cdc/cdc_settings.h"
#include "models/connect/cdc_sink/cdc_sink_settings.h"
#include "models/connect/jdbc/jdbc_sink_fields.h"
#include "models/connect/jdbc/jdbc_source_query.h"
#include "models/connect/plugins/connector_request.h"
#include "models/connect/plugins/connector_text.h"
#include "models/connect/plugins/connector_validation.h"
#include "models/connect/transforms/transform_chain.h"
#include "sim/base/format.h"
#include "sim/base/regex.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {

std::string PlacedConnector::value(const std::string& key) const {
  const auto found = config.find(key);
  return found == config.end() ? std::string() : found->second;
}

bool PlacedConnector::is_source() const {
  return value("connector.class").find("Source") != std::string::npos || is_log_based();
}

bool PlacedConnector::is_log_based() const { return connect::is_cdc(config); }

bool PlacedConnector::is_cdc_sink() const {
  return trimmed_value(value("connector.class")) == connect::cdc_sink_class_name;
}

std::optional<connect::ConnectorLogin> PlacedConnector::login() const {
  if (!is_log_based()) return connect::connector_login(config);
  const auto settings = connect::CdcSettings::of(config);
  if (!settings) return std::nullopt;
  auto named = list_value(value("database.include.list"));
  if (named.empty()) named = list_value(value("table.include.list"));
  const auto database =
      named.empty() ? std::string() : named.front().substr(0, named.front().find_first_of(".\\"));
  return connect::ConnectorLogin{settings->host_and_port, database, settings->user,
                                 settings->password};
}

std::optional<std::string> PlacedConnector::routed(const std::string& topic) const {
  const auto chain = connect::TransformChain::of(config);
  return chain ? chain->course_of(topic).topic : std::nullopt;
}

std::string PlacedConnector::database() const {
  if (auto pattern = value("catalog.pattern"); !pattern.empty()) return pattern;
  const auto where = login();
  return where ? where->database : std::string();
}

std::vector<std::string> PlacedConnector::tables_read(const DatabaseTrial& databases) const {
  std::vector<std::string> names;
  if (!value("query").empty()) return names;
  if (is_log_based()) {
    names = databases.tables(database());
    const auto settings = connect::CdcSettings::of(config);
    std::erase_if(names, [&](const auto& table) {
      return !settings || !settings->captures(database(), table);
    });
    return names;
  }
  std::vector<connect::TableId> listed;
  for (auto& table : databases.tables(database()))
    listed.push_back({database(), "", std::move(table)});
  for (auto& table : connect::filter_tables(listed, list_value(value("table.whitelist")),
                                            list_value(value("table.blacklist"))))
    names.push_back(std::move(table.table));
  return names;
}

std::optional<std::string> PlacedConnector::topic_of(const std::string& table) const {
  if (!is_log_based()) return routed(value("topic.prefix") + table);
  const auto settings = connect::CdcSettings::of(config);
  return settings ? routed(settings->topic_of(database(), table)) : std::nullopt;
}

std::vector<std::string> PlacedConnector::topics_written(const DatabaseTrial& databases) const {
  auto tables = tables_read(databases);
  if (!value("query").empty()) tables.emplace_back();
  std::vector<std::string> topics;
  for (const auto& table : tables) {
    if (auto topic = topic_of(table)) topics.push_back(std::move(*topic));
  }
  return topics;
}

bool PlacedConnector::reads(const std::string& topic) const {
  const auto pattern = value("topics.regex");
  if (pattern.empty()) return std::ranges::count(list_value(value("topics")), topic) > 0;
  const auto regex = Regex::parse(trimmed_value(pattern));
  return regex && regex->matches(topic);
}

std::string PlacedConnector::table_of(const std::string& topic) const {
  connect::JdbcSinkSettings settings;
  if (const auto wanted = value("table.name.format"); !wanted.empty())
    settings.table_name_format = wanted;
  const auto last = routed(topic);
  if (!last) return {};
  if (is_cdc_sink()) {
    const auto name = connect::cdc_sink_table(config, *last);
    return name.find('.') == std::string::npos ? format("{}.{}", database(), name) : name;
  }
  const auto table = connect::destination_table(settings, *last);
  if (!table) return {};
  const auto& own = table->database();
  return format("{}.{}", own.empty() ? database() : own, table->table);
}

std::map<std::string, std::string> PlacedConnector::tables_written() const {
  std::map<std::string, std::string> tables;
  for (const auto& topic : list_value(value("topics"))) tables[topic] = table_of(topic);
  for (const auto& topic : matched_topics) tables[topic] = table_of(topic);
  return tables;
}

std::size_t PlacedConnector::offset_of(const std::string& key) const {
  const auto place = places.find(key);
  return place == places.end() ? 0 : text.offset_of(place->second.line, place->second.column);
}

void PlacedConnector::fail(Problems& problems, const std::string& key,
                           const std::string& message) const {
  text.add_problem(problems, offset_of(key), format("{}: {}: {}", path, key, message));
}

void PlacedConnector::tell(Problems& problems, const std::string& key,
                           const std::string& message) const {
  text.add_notice(problems, offset_of(key), format("{}: {}: {}", path, key, message));
}

PlacedConnector read_connector(const PlacedText& text, const std::string& usual_name,
                               const std::string& path) {
  const auto read = connect::read_connector_text(text.text, usual_name);
  return {
      text,       path, read.request.name, read.body, connect::config_as_read(read.request.config),
      read.places};
}

PlacedConnector posted_connector(const std::string& body) {
  PlacedConnector connector;
  connector.body = body;
  const auto json = connect::parse_json(body);
  if (!json) return connector;  // told elsewhere
  std::vector<connect::ConnectorProblem> problems;
  auto request = connect::read_create_request(*json, problems);
  connector.name = std::move(request.name);
  connector.config = connect::config_as_read(request.config);
  connector.is_started = request.initial_state.value_or(connect::TargetState::started) ==
                         connect::TargetState::started;
  return connector;
}

void match_topics(std::vector<PlacedConnector>& connectors, std::set<std::string> others,
                  const DatabaseTrial& databases) {
  for (auto& sink : connectors) {
    if (sink.value("topics.regex").empty()) continue;
    for (const auto& source : connectors) {
      if (!source.is_source()) continue;
      for (auto& topic : source.topics_written(databases)) others.insert(std::move(topic));
    }
    for (const auto& topic : others) {
      if (sink.reads(topic)) sink.matched_topics.push_back(topic);
    }
  }
}

}  // namespace logquake::scenario
