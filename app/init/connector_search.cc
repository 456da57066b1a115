#include "app/init/connector_search.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "app/init/connector_doubts.h"
#include "app/init/connector_environments.h"
#include "app/init/engine_hints.h"
#include "harness/document/patterns.h"
#include "importers/deployment/postgres_image.h"
#include "importers/variables.h"
#include "models/connect/cdc/cdc_definition.h"
#include "models/connect/cdc/cdc_settings.h"
#include "models/connect/generic_sink/generic_sink.h"
#include "models/connect/jdbc/jdbc_url.h"
#include "models/connect/plugins/unmodelled.h"
#include "models/database/values/engine_kind.h"
#include "models/database/values/schema.h"
#include "models/postgres/values/text_format.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::init {
namespace {

using config::has_match;

void parse_connector(FoundConnector& connector, const Draft& draft) {
  if (const auto text = draft.text_of(connector.table))
    connector.parsed = read_connector(*text, "unnamed", "");
}

/// Debezium's settings must parse before its database can be set up.
void make_readable(FoundConnector& connector, const Draft& draft) {
  if (!connector.parsed.is_log_based()) return;
  const auto& config = connector.parsed.config;
  for (const auto& problem : connect::cdc_definition_for(config).validate(config)) {
    if (problem.is_limit &&
        assume_safest(problem.key,
                      format("{}: {}={} is not simulated", connector.place_of(problem.key),
                             problem.key, connector.parsed.value(problem.key)),
                      connector.table))
      parse_connector(connector, draft);
    if (problem.invalid_value &&
        draft.repair(connector.table,
                     format("{}: {}", connector.place_of(problem.key), problem.message),
                     {.kind = ProblemCause::Kind::invalid_value, .detail = *problem.invalid_value}))
      parse_connector(connector, draft);
  }
  while (true) {
    const auto settings = connect::CdcSettings::of(connector.parsed.config);
    if (settings || !draft.repair(connector.table, settings.error().message)) return;
    parse_connector(connector, draft);
  }
}

bool is_in_document(const FoundConnector& connector) {
  return has_match(connector.label, R"((?i)\.(md|txt)$)");
}

/// Fills ${NAME} from any .env file or its example, as `envsubst` would. False if none has it.
bool fill_from_env_files(const Project& project, const config::Setting& setting,
                         DraftTable& table) {
  if (has_match(setting.name + setting.value, "(?i)pass|secret|token|key|jaas|auth|@"))
    return false;
  for (const auto* file : project.find(R"(\.env[\w.-]*$)")) {
    auto value = config::replaced(setting.value, "${env:", "${");
    if (value.empty()) value = "${" + setting.unresolved + "}";
    const auto filled = config::interpolated({{}, value}, config::parse_env_file(file->text, {}));
    if (!filled.unresolved.empty() || filled.value == value ||
        has_match(filled.value, "(?i)^$|pass|[<@]"))
      continue;
    table.override_with(setting.name + "=" + filled.value, "as in " + file->name);
    return true;
  }
  return false;
}

/// Templates have ${DB_HOST} or <your host> where a deployment puts the value.
void fill_placeholders(const Project& project, const std::string& database, std::size_t number,
                       FoundConnector& connector) {
  const auto& settings = connector.written;
  auto& table = connector.table;
  // With the default name, two connectors would be blamed for sharing it.
  const auto own_name = format("debezium_{}", number);
  const bool is_sink = has_match(settings.value("connector.class"), "Sink");
  const auto& engine = has_match(settings.value("connector.class"), "Postgres")
                           ? database::postgres_engine
                           : database::mariadb_engine;
  const std::pair<std::string_view, std::string_view> stand_ins[] = {
      {"hostname$", engine.system_database},
      {R"(^(slot|publication)\.name$)", own_name},
      {"dbname$", database},
      {R"(topic\.replacement$)", "events"},
      {R"(server\.id$)", "5400"},
      {R"(^topic\.prefix|server\.name$)", "cdc"},
      {"servers$", "localhost:9092"},
      {R"(kafka\.topic$)", "schema-history"},
      {R"(registry\.url$)", "http://localhost:8081"},
      {R"(^connection\.url$)",
       is_sink ? "jdbc:mysql://mysql:3306/target" : "jdbc:mysql://mysql:3306/app"}};
  for (const auto& setting : settings.all) {
    if (setting.value == "io.debezium.transforms.UnwrapFromEnvelope")
      table.override_with(setting.name + "=io.debezium.transforms.ExtractNewRecordState",
                          "its name since Debezium 0.10");
    if (setting.unresolved.empty() &&
        !has_match(setting.value,
                   R"(\$\{(file|env|secrets|configmaps|directory):|\{\{|(?<!\?)<[\w -]+>)"))
      continue;
    if (has_match(setting.name, R"(^(database|connection)\.(user(name)?|password)$)")) continue;
    const auto why =
        format("{}: {} is a placeholder", connector.place_of(setting.name), setting.name);
    if (assume_safest(setting.name, why, table) || fill_from_env_files(project, setting, table))
      continue;
    const auto stand_in = std::ranges::find_if(
        stand_ins, [&](const auto& each) { return has_match(setting.name, each.first); });
    const auto other_database = config::captured(setting.value, R"(^(jdbc:(?!mysql|mariadb)\w+:))");
    table.override_with(stand_in == std::end(stand_ins)
                            ? "-" + setting.name
                            : format("{}={}", setting.name,
                                     other_database.empty() ? std::string(stand_in->second)
                                                            : other_database + "//host/db"),
                        (has_match(table.parts.front(), "\n") ? "the chart" : table.parts.front()) +
                            " has a placeholder there");
  }
}

std::string slot_of(const PlacedConnector& source) {
  return format("slot {}:{} {} ", source.value("database.hostname"), source.value("database.port"),
                source.value("slot.name"));
}

/// Two connectors that share one of these are not meant to run together.
std::vector<std::string> identities_of(const PlacedConnector& connector) {
  std::vector<std::string> identities;
  if (connector.name != "unnamed") identities.push_back("name " + connector.name);
  if (connector.is_log_based() && connector.engine().has_wal) {
    // Connectors of different tables that share a slot are a finding (N-PG9).
    const auto tables = format(
        "{} {}{}{}", connector.value("database.dbname"), connector.value("schema.include.list"),
        connector.value("table.include.list"), connector.value("table.whitelist"));
    identities.push_back(slot_of(connector) + tables);
    identities.push_back(format("prefix {}{} {}", connector.value("topic.prefix"),
                                connector.value("database.server.name"), tables));
  } else if (connector.is_log_based()) {
    // Whatever their hosts: two host names may end up at one simulated server.
    identities.push_back("server id " + connector.value("database.server.id"));
    identities.push_back("prefix " + connector.value("topic.prefix"));
  } else {
    identities.push_back(connector.login() ? connector.database()
                                           : connector.value("connector.class"));
    for (const auto* key :
         {"topic.prefix", "table.whitelist", "topics", "topics.regex", "table.name.format"})
      identities.back() += " " + connector.value(key);
  }
  return identities;
}

/// Two scripts whose sources cannot run together set up the same pipeline in two ways, and the sinks of
/// one would fail on the records of the other. Returns each unused script with the one that is used.
std::map<const ProjectFile*, const ProjectFile*> alternative_scripts(
    const std::vector<FoundConnector>& all) {
  std::map<std::string, const ProjectFile*> owners;
  std::map<const ProjectFile*, const ProjectFile*> unused;
  for (const auto& each : all) {
    if (!each.parsed.is_source() || unused.contains(each.file) ||
        !has_match(each.file->name, R"((\.(sh|http)|Makefile)$)"))
      continue;
    auto identities = identities_of(each.parsed);
    if (connect::reads_wal(each.parsed.config)) identities.push_back(slot_of(each.parsed));
    for (const auto& identity : identities) {
      if (owners.contains(identity) && owners.at(identity) != each.file)
        unused.emplace(each.file, owners.at(identity));
    }
    if (unused.contains(each.file)) continue;
    for (const auto& identity : identities) owners.emplace(identity, each.file);
  }
  return unused;
}

/// A name that a simple pattern matches: "a" for "(a|b)", "shop_1" for "shop_.*". Empty for ".*".
std::string example_of(std::string pattern) {
  for (const auto& group : config::all_matches(pattern, R"(\(([^|()]*)[^()]*\))"))
    pattern = config::replaced(pattern, group.groups[0], group.groups[1]);
  const auto name = config::captured(pattern, R"(^\^?([\p{L}\w-]+))");
  return !name.empty() && has_match(pattern, R"([\].d][*+])") ? name + "1" : name;
}

/// `owner` is a MySQL database or a PostgreSQL schema.
TableName table_at(const PlacedConnector& source, const std::string& owner,
                   const std::string& table) {
  if (!source.engine().has_schemas) return {owner, table};
  return {source.login()->database,
          owner.empty() ? table : connect::CdcSettings::table_in(owner, table)};
}

/// "cdc.shop.orders" in a sink, a listener or a README names the table shop.orders.
std::vector<TableName> tables_of_mentioned_topics(const PlacedConnector& source,
                                                  const Project& project) {
  const auto capture = connect::CdcSettings::of(source.config);
  if (!source.is_log_based() || !capture || !has_match(capture->prefix, R"(^[\w.-]+$)")) return {};
  std::vector<TableName> tables;
  std::set<std::string> seen;
  for (const auto& file : project.files) {
    for (const auto& topic : config::all_matches(
             file.text.text, format(R"re((?i:topic)[^\n]*?["'\s=,]\Q{}\E\\*\.(\w+)\\*\.(\w*))re",
                                    capture->prefix))) {
      const auto name = table_at(source, topic.groups[1], topic.groups[2]);
      if (capture->captures(name.database, name.table) &&
          seen.insert(name.database + "." + name.table).second)
        tables.push_back(name);
    }
  }
  prefer(tables, [](const TableName& each) { return !each.table.empty(); });
  return tables;
}

bool feeds_a_sink(const PlacedConnector& source, const std::vector<FoundConnector>& all,
                  const Project& project) {
  if (!source.is_source() || !source.login() || !source.engine().has_schemas) return false;
  return std::ranges::any_of(tables_named_by(source, project), [&](const TableName& name) {
    const auto topic = source.topic_of(name.table);
    return topic &&
           std::ranges::any_of(all, [&](const auto& sink) { return sink.parsed.reads(*topic); });
  });
}

}  // namespace

std::string FoundConnector::place_of(std::string_view name) const {
  const auto* setting = written.find(written.find(name) == nullptr ? "connector.class" : name);
  return format("{}:{}", file->name, setting == nullptr ? 1 : setting->at.place.line);
}

void FoundConnector::skip(const std::string& why, Draft& draft) const {
  draft.skipped(label + ": " + why, "connector " + parsed.name, list_value(parsed.value("topics")));
}

void FoundConnector::override_with(const std::string& line, const std::string& why,
                                   const Draft& draft) {
  table.override_with(line, why);
  parse_connector(*this, draft);
}

std::vector<FoundConnector> find_connectors(const Project& project, Draft& draft) {
  constexpr std::size_t most = 12;
  auto files = project.find("", R"(connector\.class|kind: *KafkaConnector)");
  prefer(files, [](const auto* file) {
    return has_match(file->name, R"(\.(json|properties|ya?ml)$)") &&
           !has_match(file->name, "(?i)postman");
  });
  const auto* deployment = project.running(config::Role::postgres);
  const auto database =
      deployment == nullptr
          ? "app"
          : config::PostgresImage(
                with_role(deployment->file.services, config::Role::postgres).front())
                .database;
  std::vector<FoundConnector> all;
  for (const auto* file : files) {
    Problems ignored("");
    const auto connectors = config::ConfigFile(file->text, ignored).connectors(ignored);
    if (connectors.empty())
      draft.skipped(file->name + ": it mentions connector.class, but not in JSON or .properties");
    for (const auto& settings : connectors) {
      FoundConnector connector{
          {"[[connector]]", {}, {}, "json", {file->part}},
          {},
          format("connector {} in {}", settings.value("name", "without a name"), file->name),
          file,
          settings};
      if (connectors.size() > 1)
        connector.table.keys = {{"name", toml_text(settings.value("name"))}};
      fill_placeholders(project, database, all.size() + 1, connector);
      parse_connector(connector, draft);
      if (connect::unmodelled_system(connector.parsed.config) &&
          has_match(settings.value("connector.class"), "JdbcSink"))
        connector.override_with(
            format("connector.class={}", connect::generic_jdbc_sink),
            format("the database of {} is not simulated", connector.parsed.name), draft);
      if (const auto other = connect::foreign_system_of(connector.parsed.config)) {
        connector.skip(other->name + " is not modelled", draft);
        continue;
      }
      if (settings.value("plugin.name").starts_with("wal2json"))  // PG-DBZ-3
        connector.override_with("plugin.name=pgoutput", "wal2json ended with Debezium 1", draft);
      make_readable(connector, draft);
      if (has_match(settings.value("connector.class"), "JdbcSource") &&
          whole_number_value(settings.value("poll.interval.ms")) >= 60'000)
        connector.override_with("poll.interval.ms=10000",
                                "the run would end before the second poll", draft);
      all.push_back(std::move(connector));
    }
  }
  keep_one_environment(project, all, draft);
  // Of a source's variants, the one that a sink reads; examples in documents come last.
  const auto unordered = all;
  prefer(all, [&](const auto& each) { return feeds_a_sink(each.parsed, unordered, project); });
  prefer(all, std::not_fn(is_in_document));
  prefer(all, [](const auto& each) { return each.parsed.is_source(); });
  prefer(all, [](const auto& each) { return each.parsed.login().has_value(); });
  std::vector<FoundConnector> chosen;
  std::set<std::string> taken;
  const auto unused_scripts = alternative_scripts(all);
  for (auto& connector : all) {
    const auto identities = identities_of(connector.parsed);
    if (const auto used = unused_scripts.find(connector.file); used != unused_scripts.end()) {
      draft.skipped(format("{}: that script is an alternative to {}, which is used",
                           connector.label, used->second->name));
    } else if (std::ranges::any_of(identities,
                                   [&](const auto& each) { return taken.contains(each); })) {
      draft.skipped(connector.label +
                    ": an earlier connector has the same name, server id or topics");
    } else if (is_in_document(connector) && taken.contains(slot_of(connector.parsed))) {
      draft.skipped(connector.label + ": an earlier connector has the same replication slot");
    } else if (chosen.size() == most) {
      draft.skipped(format("{}: init imports at most {} connectors", connector.label, most));
    } else {
      taken.insert(identities.begin(), identities.end());
      if (connect::reads_wal(connector.parsed.config)) taken.insert(slot_of(connector.parsed));
      chosen.push_back(std::move(connector));
    }
  }
  return chosen;
}

std::vector<TableName> tables_named_by(const PlacedConnector& source, const Project& project) {
  const auto listed = [&](const std::string& what) {
    return list_value(source.value(
        what + (source.value(what + ".include.list").empty() ? ".whitelist" : ".include.list")));
  };
  const bool has_schemas = source.engine().has_schemas;
  const auto home = has_schemas ? source.value("schema.pattern") : source.database();
  std::vector<TableName> databases;  // or schemas
  for (const auto& pattern : listed(has_schemas ? "schema" : "database"))
    databases.push_back({example_of(pattern), {}});
  if (databases.empty()) databases.push_back({source.is_log_based() ? "" : home, {}});
  std::vector<TableName> tables;
  for (const auto& pattern : listed("table")) {
    const auto parts = config::all_matches(pattern, R"(^(?:(.*?)\\*\.(?![*+]))?(.*)$)");
    if (parts.empty()) continue;
    const auto database = example_of(parts[0].groups[1]);
    if (const auto whole = config::captured(pattern, R"(^([\w-]+)\.\*$)"); !whole.empty()) {
      tables.push_back({whole, {}});
    } else {
      // "orders.*" matches orders itself too.
      const auto stem = config::captured(parts[0].groups[2], R"(^(\w+)\.\*$)");
      const bool is_defined =
          !stem.empty() &&
          !project.find("", format(R"((?i)CREATE TABLE[^(\n]*\b{}\b)", stem)).empty();
      tables.push_back({database.empty() ? databases.front().database : database,
                        is_defined ? stem : example_of(parts[0].groups[2])});
    }
  }
  for (const auto& from : config::all_matches(
           source.value("query"), R"re((?i)(?:FROM|JOIN)\s+(?:"?(\S+?)"?\.)?[`"]?(\w+))re"))
    tables.push_back({has_schemas ? from.groups[1] : home, from.groups[2]});
  if (tables.empty()) tables = databases;
  const bool are_named = std::ranges::count(tables, "", &TableName::table) == 0;
  for (auto& each : tables) each = table_at(source, each.database, each.table);
  if (are_named) return tables;
  auto mentioned = tables_of_mentioned_topics(source, project);
  for (const auto& table : tables) {
    if (mentioned.empty() || !table.database.empty()) mentioned.push_back(table);
  }
  return mentioned;
}

OutboxRoute outbox_route_of(const PlacedConnector& source, const std::vector<std::string>& topics) {
  const auto setting = [&](std::string_view name, const char* otherwise) {
    const auto value = source.value(format("transforms.{}.{}", source.value("transforms"), name));
    return value.empty() ? otherwise : value;
  };
  if (!setting("type", "").ends_with("EventRouter") ||
      !has_match(setting("route.topic.regex", ""), R"(^(\(\?<routedByValue>\.\*\))?$)"))
    return {};
  constexpr std::string_view mark = "${routedByValue}";
  const auto pattern = setting("route.topic.replacement", "outbox.event.${routedByValue}");
  const auto at = pattern.find(mark);
  OutboxRoute route{setting("route.by.field", "aggregatetype"), "order"};
  for (const auto& topic : topics) {
    if (at == std::string::npos || topic.size() + mark.size() <= pattern.size()) continue;
    const auto value = topic.substr(at, topic.size() + mark.size() - pattern.size());
    if (config::replaced(pattern, mark, value) != topic) continue;
    route.value = value;
    break;
  }
  route.topic = config::replaced(pattern, mark, route.value);
  return has_match(route.topic, R"(^[\w.-]+$)") ? route : OutboxRoute{};
}

std::string guessed_columns(const std::vector<FoundConnector>& connectors,
                            const database::EngineKind& engine) {
  const auto& hints = hints_of(engine);
  std::string key = "id";
  config::Settings columns{{{"name", "VARCHAR(100)"}}};
  for (const auto& connector : connectors) {
    for (const auto& [name, value] : connector.parsed.config) {
      if (value.ends_with("EventRouter")) {
        for (const auto* column : {"aggregatetype", "aggregateid", "type", "payload"})
          columns.set({column, "VARCHAR(255)"});
      }
      for (const auto& element : list_value(value)) {
        const auto column = config::captured(element, R"(^(\w+))");
        if (column.empty()) continue;
        if (has_match(name, R"(^(incrementing\.column\.name|pk\.fields|primary\.key\.fields)$)")) {
          key = column;
        } else if (has_match(name, R"(^timestamp\.column\.name$|event\.timestamp$)")) {
          columns.set({column, std::string(hints.timestamp_type)});
        } else if (has_match(name,
                             R"(\.table\.field|\.route\.by\.field$|^transforms\.[^.]+\.fields$)")) {
          columns.set_default({column, "VARCHAR(255)"});
        }
      }
    }
  }
  const auto quote = hints.quoted;
  auto text = format("{} {} PRIMARY KEY", quote(key), hints.key_type);
  for (const auto& column : columns.all) {
    if (lower_case(column.name) != lower_case(key))
      text += format(", {} {}", quote(column.name), column.value);
  }
  return text;
}

}  // namespace logquake::scenario::init
