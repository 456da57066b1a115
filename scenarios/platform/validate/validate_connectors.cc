// Validates each [[connector]] against the databases that it reads or writes.
#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "harness/document/table_reader.h"
#include "models/connect/data/config_definition.h"
#include "models/connect/jdbc/jdbc_login.h"
#include "models/connect/jdbc/jdbc_source_query.h"
#include "models/connect/plugins/unmodelled.h"
#include "models/database/values/schema.h"
#include "scenarios/common/database_users.h"
#include "scenarios/connect/plan/planned_sinks.h"
#include "scenarios/connect/plan/row_route.h"
#include "scenarios/platform/validate/validation.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/properties_text.h"
#include "sim/base/regex.h"
#include "sim/base/setting_values.h"
#include "sim/base/suggested.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario {
namespace {

ProblemCause cured_by(const std::string& setting, const std::string& value) {
  return {ProblemCause::Kind::missing_setting, setting, value};
}

class ConnectorValidation : Validation {
 public:
  explicit ConnectorValidation(const Validation& validation) : Validation(validation) {}

  void run() {
    check_connector_names();
    for (const auto& connector : connectors) check_connector(connector);
  }

 private:
  void check_connector_names() {
    std::set<std::string> names;
    for (const auto& connector : connectors) {
      if (!connector.name.empty() && !names.insert(connector.name).second)
        connector.fail(problems, "name", Phrase("Connector {} already exists", connector.name));
    }
  }

  void check_connector(const PlacedConnector& connector) {
    validate_connector_login(*this, connector);
    check_worker_headers(connector);
    const auto database = connector.database();
    if (connector.is_log_based() && connector.engine().has_wal)
      return check_wal_source(connector, database);
    if (database.empty() || databases.is_broken(database)) return;
    if (connector.is_log_based()) return check_included_tables(connector);
    if (!databases.has_database(database)) {
      connector.fail(problems, "connection.url",
                     Phrase("there is no [[database]] \"{}\"{}", database,
                            suggested(database, database_names())));
    } else if (connector.is_source()) {
      check_source(connector, database);
    } else {
      check_sink(connector);
    }
  }

  void check_wal_source(const PlacedConnector& connector, const std::string& database) {
    if (database.empty() || databases.is_broken(database)) return;
    if (!databases.has_database(database))
      return connector.fail(problems, "database.dbname",
                            Phrase("there is no [[database]] \"{}\"{}", database,
                                   suggested(database, database_names())));
    check_included_tables(connector);
    const auto* server = server_of(plan.cluster, database);
    if (server == nullptr || !has_wal(*server) ||
        connector.value("snapshot.mode") == "initial_only")
      return;
    if (const auto level = databases.setting(server->node, "wal_level"); level != "logical")
      connector.fail(problems, "database.hostname",
                     Phrase("the task will fail: {} has wal_level = {}; write postgresql_conf = "
                            "'wal_level = logical'",
                            server->node, level));
    if (const auto plugin = connector.value("plugin.name");
        (plugin.empty() || plugin == "decoderbufs") && !server->has_decoderbufs)
      connector.fail(
          problems, "plugin.name",
          Phrase("the task will fail: {} has no decoderbufs, the default plugin; write "
                 "\"plugin.name\": \"pgoutput\", or decoderbufs = true in its [[database]]",
                 server->node),
          cured_by("plugin.name", "pgoutput"));
  }

  /// As Debezium names them: "public.orders" in its PostgreSQL database, or "shop.orders" in any
  /// MariaDB database, because the list may misspell the database too.
  std::vector<std::string> capturable_tables(const PlacedConnector& connector) const {
    std::vector<std::string> names;
    if (connector.engine().has_schemas) {
      for (const auto& table : databases.tables(connector.database()))
        names.push_back(table.find('.') == std::string::npos ? "public." + table : table);
      return names;
    }
    for (const auto& server : plan.cluster.databases) {
      if (server.engine->has_schemas) continue;
      for (const auto& each : server.databases) {
        for (const auto& table : databases.tables(each.name + "@" + server.node))
          names.push_back(each.name + "." + table);
      }
    }
    return names;
  }

  // Only a notice, because a workload or a program may create the table later.
  void check_included_tables(const PlacedConnector& connector) {
    const auto tables = capturable_tables(connector);
    const auto bare = [](const std::string& name) { return name.substr(name.rfind('.') + 1); };
    for (const auto& entry : connect::split_list(connector.value("table.include.list"))) {
      const auto pattern = Regex::parse(entry, Regex::Case::ignored);
      if (!pattern ||
          std::ranges::any_of(tables, [&](const auto& table) { return pattern->matches(table); }))
        continue;
      // The common prefix alone would make "shop.users" near to "shop.ordrs".
      auto similar = tables;
      std::erase_if(similar,
                    [&](const auto& table) { return !nearest(bare(entry), {bare(table)}); });
      connector.tell(problems, "table.include.list",
                     format("\"{}\" matches no table{}", entry,
                            similar.empty() ? "" : suggestion(entry, similar)));
    }
  }

  // Source: PG-JDBC-2.
  void check_column_types(const PlacedConnector& source, const std::string& table) {
    const auto* schema = databases.schema(source.database(), table);
    if (schema == nullptr) return;
    for (const auto& column : schema->columns) {
      if (is_dropped_by_jdbc(column.type.native_name))
        source.tell(
            problems, "connection.url",
            format(
                "the JDBC source drops the column {} of {}, because it does not support its type",
                column.name, table));
    }
  }

  void check_worker_headers(const PlacedConnector& connector) {
    if (!connector.is_source() || connector.config.contains("header.converter")) return;
    auto config = connector.config;
    config["header.converter"] = connect::setting_in(plan.worker_settings, "header.converter");
    if (const auto problem = connect::unmodelled_headers(config))
      connector.fail(problems, "transforms", problem->message + ", the worker's header.converter");
  }

  void check_source(const PlacedConnector& connector, const std::string& database) {
    if (!connector.value("query").empty()) return check_query(connector, database);
    const auto mode = connector.value("mode");
    const auto tables = connector.tables_read(databases);
    if (mode.starts_with("timestamp") && connector.value("timestamp.column.name").empty())
      connector.fail(problems, "mode",
                     Phrase("this mode needs timestamp.column.name, which is not set"));
    for (const auto& table : tables) {
      check_column_types(connector, table);
      if (mode.ends_with("incrementing"))
        check_column(connector, table, "incrementing.column.name");
      if (mode.starts_with("timestamp")) check_column(connector, table, "timestamp.column.name");
    }
    for (const auto& name : list_value(connector.value("table.whitelist"))) {
      auto alone = connector;
      alone.config["table.whitelist"] = name;
      if (!alone.tables_read(databases).empty()) continue;
      connector.fail(problems, "table.whitelist",
                     Phrase("there is no table \"{}\" in {}{}", name, database,
                            suggested(name, databases.tables(database))));
    }
  }

  // The connector writes its own WHERE behind the query, whatever that ends with (C-JSO-34).
  void check_query(const PlacedConnector& connector, const std::string& database) {
    const auto mode = connector.value("mode");
    connect::QueryBounds bounds;
    if (mode.starts_with("timestamp"))
      bounds.timestamps = list_value(connector.value("timestamp.column.name"));
    if (mode.ends_with("incrementing"))
      bounds.incrementing = connector.value("incrementing.column.name");
    const auto refusal = [&](const std::string& text) {
      return databases.run({database, {text}}).front().error;
    };
    auto bounded = connect::own_query_text({}, bounds, {});
    if (connector.engine().has_strict_types && !bounded.empty()) bounded = " WHERE true";
    std::ranges::replace(bounded, '?', '0');
    if (const auto alone = refusal(connector.value("query")); !alone) {
      connector.fail(problems, "query", to_string(alone.error()));
    } else if (const auto asked = refusal(connector.value("query") + bounded); !asked) {
      connector.fail(problems, "query",
                     Phrase("{}; the connector appends its own WHERE clause to the query, so write "
                            "SELECT * FROM (your query) AS t",
                            to_string(asked.error())));
    }
  }

  // Of several names a table needs one only, which may not be NULL.
  void check_column(const PlacedConnector& connector, const std::string& table,
                    const std::string& key) {
    const auto wanted = list_value(connector.value(key));
    const auto database = connector.database();
    const auto columns = databases.columns(database, table);
    const auto is_there = [&columns](const std::string& name) {
      return std::any_of(columns.begin(), columns.end(), [&name](const auto& column) {
        return lower_case(column) == lower_case(name);
      });
    };
    if (wanted.empty()) return;
    if (std::none_of(wanted.begin(), wanted.end(), is_there)) {
      connector.fail(problems, key,
                     Phrase("the table {}.{} has no column \"{}\"{}", database, table,
                            wanted.front(), suggested(wanted.front(), columns)));
      return;
    }
    const auto is_sound = [&](const std::string& name) {
      return is_there(name) && !databases.is_nullable(database, table, name);
    };
    if (boolean_value(connector.value("validate.non.null")) == false ||
        std::any_of(wanted.begin(), wanted.end(), is_sound))
      return;
    connector.fail(problems, key,
                   Phrase("the column {} of {}.{} is nullable, so the task rejects it; make it NOT "
                          "NULL, or write \"validate.non.null\": \"false\"",
                          wanted.front(), database, table),
                   cured_by("validate.non.null", "false"));
  }

  void check_sink(const PlacedConnector& connector) {
    check_dead_letters(connector);
    const auto settle = parse_duration(text_at(document, "settle"));
    if (!connector.value("topics.regex").empty() && settle && *settle <= plan.topic_discovery) {
      connector.tell(problems, "topics.regex",
                     format("a new topic is discovered only after metadata.max.age.ms, up to {} "
                            "later: `settle` has to be longer than that",
                            to_text(plan.topic_discovery)));
    }
    for (const auto& [topic, table] : connector.tables_written()) {
      if (table.empty()) continue;
      const auto dot = table.find('.');
      const auto database = table.substr(0, dot);
      const auto name = table.substr(dot + 1);
      if (databases.has_table(database, name)) {
        if (!may_change_schema(connector, "auto.evolve") &&
            connector.value("fields.whitelist").empty() && connector.value("transforms").empty())
          check_columns(connector, topic, table, databases.columns(database, name));
      } else if (databases.is_view(table)) {
        if (connector.is_cdc_sink() ||
            lower_case(connector.value("table.types")).find("view") != std::string::npos)
          continue;
        connector.fail(problems, "topics",
                       Phrase("rows of \"{}\" go to {}, which is a view, and the sink looks for "
                              "tables only; write \"table.types\": \"VIEW\"",
                              topic, table),
                       cured_by("table.types", "VIEW"));
      } else if (!may_change_schema(connector, "auto.create")) {
        const auto cure = connector.is_cdc_sink() ? cured_by("schema.evolution", "basic")
                                                  : cured_by("auto.create", "true");
        connector.fail(problems, "topics",
                       Phrase("rows of \"{}\" go to the table {}, which does not exist; write "
                              "\"{}\": \"{}\", or create it in the database's sql",
                              topic, table, cure.subject, cure.detail),
                       cure);
      }
    }
  }

  void check_dead_letters(const PlacedConnector& sink) {
    const std::string name = "errors.deadletterqueue.topic.name";
    const std::string factor = "errors.deadletterqueue.topic.replication.factor";
    const auto topic = sink.value(name);
    const auto replicas = number_value<int>(sink.value(factor)).value_or(3);
    if (topic.empty() || replicas <= plan.cluster.brokers ||
        topics_beside_sources(plan).contains(topic))
      return;
    sink.tell(
        problems, name,
        format(
            "the task will fail: the topic needs {} replicas, but there {}; write \"{}\": \"{}\"",
            replicas,
            plan.cluster.brokers == 1 ? std::string("is one broker")
                                      : format("are {} brokers", plan.cluster.brokers),
            factor, plan.cluster.brokers));
  }

  // A sink refuses records with fields that its table lacks.
  void check_columns(const PlacedConnector& sink, const std::string& topic,
                     const std::string& table, const std::vector<std::string>& found) {
    std::set<std::string> there;
    for (const auto& column : found) there.insert(lower_case(column));
    for (const auto& source : connectors) {
      if (!source.is_source() || !source.value("transforms").empty()) continue;
      for (const auto& from : source.tables_read(databases)) {
        if (source.value("topic.prefix") + from != topic) continue;
        for (const auto& column : databases.columns(source.database(), from)) {
          if (there.contains(lower_case(column))) continue;
          sink.fail(problems, "topics",
                    Phrase("the table {} lacks the column \"{}\" of {}.{}; add it, or write "
                           "\"auto.evolve\": \"true\"",
                           table, column, source.database(), from),
                    cured_by("auto.evolve", "true"));
        }
      }
    }
  }

  std::vector<std::string> database_names() const {
    std::vector<std::string> names;
    for (const auto& server : plan.cluster.databases) {
      for (const auto& database : server.databases) names.push_back(database.name);
    }
    return names;
  }
};

}  // namespace

bool may_change_schema(const PlacedConnector& sink, const std::string& key) {
  return sink.is_cdc_sink() ? lower_case(sink.value("schema.evolution")) == "basic"
                            : boolean_value(sink.value(key)).value_or(false);
}

void validate_connectors(const Validation& validation) { ConnectorValidation(validation).run(); }

}  // namespace logquake::scenario
