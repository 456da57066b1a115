#include "scenarios/connect/plan/placed_connector.h"

#include <algorithm>
#include <utility>

#include "models/connect/cdc/postgres_settings.h"
#include "models/connect/jdbc/jdbc_url.h"
#include "models/connect/plugins/connector_request.h"
#include "models/connect/plugins/connector_text.h"
#include "models/connect/plugins/connector_validation.h"
#include "models/connect/plugins/plugin_registry.h"
#include "models/connect/transforms/transform_chain.h"
#include "models/database/values/engine_kind.h"
#include "scenarios/common/database_users.h"
#include "sim/base/format.h"
#include "sim/base/regex.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

bool starts_at_once(std::optional<connect::TargetState> initial_state) {
  return !initial_state || *initial_state == connect::TargetState::started;
}

}  // namespace

std::string PlacedConnector::value(const std::string& key) const {
  const auto found = config.find(key);
  return found == config.end() ? std::string() : found->second;
}

const connect::ConnectorDescription& PlacedConnector::description() const {
  return connect::nearest_class(config).description;
}

bool PlacedConnector::is_log_based() const {
  return description().role == connect::ConnectorDescription::Role::log_source;
}

bool PlacedConnector::is_cdc_sink() const { return description().takes_envelopes; }

std::optional<connect::ConnectorLogin> PlacedConnector::login() const {
  return description().login == nullptr ? std::nullopt : description().login(config);
}

std::optional<std::string> PlacedConnector::routed(const std::string& topic) const {
  const auto chain = connect::TransformChain::of(config);
  return chain ? chain->course_of(topic).topic : std::nullopt;
}

const database::EngineKind& PlacedConnector::engine() const {
  return connect::reads_wal(config) ? database::postgres_engine
                                    : connect::engine_of_url(value("connection.url"));
}

void PlacedConnector::locate(const ClusterSettings& cluster) {
  server_suffix.clear();
  const auto where = cluster.databases.size() > 1 ? login() : std::nullopt;
  if (!where) return;
  const auto name = database();
  if (const auto server = Cluster(cluster).resolve_database(where->host_and_port))
    server_suffix = database_key(cluster, server->host, name).substr(name.size());
}

std::string PlacedConnector::with_server(std::string table) const {
  if (const auto dot = table.find('.'); dot != std::string::npos) table.insert(dot, server_suffix);
  return table;
}

bool PlacedConnector::selects(const std::string& table) const {
  const auto name = without_server(database());
  return table.starts_with(name + ".") &&
         !description().selected_tables(config, name, {table.substr(name.size() + 1)}).empty();
}

std::string PlacedConnector::database() const {
  if (auto pattern = value("catalog.pattern"); !pattern.empty() && !engine().has_schemas)
    return pattern + server_suffix;
  const auto where = login();
  return where ? where->database + server_suffix : std::string();
}

std::vector<std::string> PlacedConnector::tables_read(const DatabaseTrial& databases) const {
  if (!is_source()) return {};
  const auto name = database();
  return description().selected_tables(config, without_server(name), databases.tables(name));
}

std::optional<std::string> PlacedConnector::topic_of(const std::string& table) const {
  const auto topic = is_source() ? description().topic_of(config, without_server(database()), table)
                                 : std::nullopt;
  return topic ? routed(*topic) : std::nullopt;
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
  return description().role == connect::ConnectorDescription::Role::table_sink ? target_of(topic)
                                                                               : "";
}

std::string PlacedConnector::target_of(const std::string& topic) const {
  const auto last = is_source() ? std::nullopt : routed(topic);
  auto name = last ? description().target_of(config, *last) : "";
  const bool is_table = description().role == connect::ConnectorDescription::Role::table_sink;
  if (!is_table || name.empty()) return name;
  return name.find('.') == std::string::npos ? format("{}.{}", database(), name)
                                             : with_server(name);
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

void PlacedConnector::fail(Problems& problems, const std::string& key, const Phrase& message,
                           const ProblemCause& cause) const {
  text.add_problem(problems, offset_of(key), Phrase("{}: {}: {}", path, key, message), cause);
}

void PlacedConnector::tell(Problems& problems, const std::string& key,
                           const std::string& message) const {
  text.add_notice(problems, offset_of(key), format("{}: {}: {}", path, key, message));
}

PlacedConnector read_connector(const PlacedText& text, const std::string& usual_name,
                               const std::string& path) {
  const auto read = connect::read_connector_text(text.text, usual_name);
  return {text,
          path,
          read.request.name,
          read.body,
          connect::config_as_read(read.request.config),
          read.places,
          {},
          starts_at_once(read.request.initial_state)};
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
  connector.is_started = starts_at_once(request.initial_state);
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
