#include "models/connect/jdbc/jdbc_descriptions.h"

#include "models/connect/data/config_definition.h"
#include "models/connect/jdbc/jdbc_login.h"
#include "models/connect/jdbc/jdbc_sink_fields.h"
#include "models/connect/jdbc/jdbc_source_query.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

std::vector<std::string> polled_tables(const Properties& config, const std::string& database,
                                       std::vector<std::string> tables) {
  if (!setting_in(config, "query").empty()) return {};
  std::vector<TableId> listed;
  if (JdbcDialect::of(config).has_schemas()) {
    listed = postgres_table_ids(tables, trimmed_settings(config));
  } else {
    for (auto& table : tables) listed.push_back({database, "", std::move(table)});
  }
  tables.clear();
  for (auto& table : filter_tables(listed, list_value(setting_in(config, "table.whitelist")),
                                   list_value(setting_in(config, "table.blacklist"))))
    tables.push_back(table.schema.empty() || table.schema == "public" ? table.table
                                                                      : unquoted(table));
  return tables;
}

std::optional<std::string> prefixed_topic(const Properties& config, const std::string& /*database*/,
                                          const std::string& table) {
  return setting_in(config, "topic.prefix") +
         (JdbcDialect::of(config).has_schemas() ? table.substr(table.find('.') + 1) : table);
}

std::string formatted_table(const Properties& config, const std::string& topic) {
  JdbcSinkSettings settings;
  settings.dialect = JdbcDialect::of(config);
  if (const auto wanted = setting_in(config, "table.name.format"); !wanted.empty())
    settings.table_name_format = wanted;
  const auto table = destination_table(settings, topic);
  if (!table) return {};
  if (settings.dialect.has_schemas()) return settings.dialect.full_name(*table);
  return table->database().empty() ? table->table : table->database() + "." + table->table;
}

bool overwrites_rows(const Properties& config) {
  const auto mode = lower_case(trimmed_value(setting_in(config, "insert.mode")));
  return !mode.empty() && mode != "insert";
}

}  // namespace

ConnectorDescription describe_jdbc_source() {
  return {.role = ConnectorDescription::Role::polling_source,
          .delivery_settings = {"mode"},
          .login = connector_login,
          .selected_tables = polled_tables,
          .topic_of = prefixed_topic};
}

ConnectorDescription describe_jdbc_sink() {
  return {.delivery_settings = {"insert.mode", "pk.mode", "delete.enabled"},
          .login = connector_login,
          .target_of = formatted_table,
          .is_idempotent = overwrites_rows,
          .key_prefix = "pk."};
}

}  // namespace logquake::connect
