#include "models/connect/jdbc/jdbc_dialect.h"

#include <algorithm>

#include "models/connect/jdbc/jdbc_parameters.h"
#include "models/connect/jdbc/jdbc_url.h"
#include "models/database/values/engine_kind.h"
#include "sim/base/format.h"

namespace logquake::connect {

JdbcDialect JdbcDialect::of(const Properties& written) {
  if (&engine_of_url(setting_in(written, "connection.url")) != &database::postgres_engine)
    return {};
  const Properties config = trimmed_settings(written);
  JdbcDialect dialect{.engine = &database::postgres_engine,
                      .upserts_on_conflict = true,
                      .quotes = lower_case(setting_in(config, "quote.sql.identifiers")) != "never"};
  const auto url = parse_jdbc_url(setting_in(config, "connection.url"), driver_properties(config));
  if (!url) return dialect;
  const Properties parameters = parameters_of(url->parameters, driver_properties(config));
  dialect.database = url->database.empty() ? setting_in(config, config.contains("connection.user")
                                                                    ? "connection.user"
                                                                    : "connection.username")
                                           : url->database;
  if (auto path = split_list(url->search_path); !path.empty())
    dialect.schema = std::erase(path.front(), '"') > 0 ? path.front() : lower_case(path.front());
  if (const auto zone = setting_in(config, "db.timezone"); !zone.empty() && zone != "UTC")
    dialect.timestamp_placeholder = "?::timestamp";
  dialect.has_untyped_strings = lower_case(setting_in(parameters, "stringtype")) == "unspecified";
  dialect.rewrites_batches = lower_case(setting_in(parameters, "reWriteBatchedInserts")) == "true";
  return dialect;
}

std::string JdbcDialect::sql(std::string_view column) const {
  if (!has_schemas()) return connect::quoted(column);
  return quotes ? format("\"{}\"", column) : std::string(column);
}

std::string JdbcDialect::sql(const TableId& table) const {
  if (!has_schemas()) return quoted(table);
  return quotes ? to_string(table) : unquoted(table);
}

std::string JdbcDialect::stored(std::string_view name) const {
  if (!has_schemas()) return std::string(name);
  constexpr std::size_t longest = 63;
  name = name.substr(0, longest);
  return quotes ? std::string(name) : lower_case(name);
}

TableId JdbcDialect::parse_table(std::string_view text) const {
  if (!has_schemas()) return parse_table_id(text);
  std::string name(text);
  std::ranges::replace(name, '"', '`');
  const TableId id = parse_table_id(name);
  return {stored(id.catalog), stored(id.schema), stored(id.table)};
}

std::string JdbcDialect::full_name(const TableId& table) const {
  if (!has_schemas()) return unquoted(table);
  const std::string& home = table.schema.empty() ? schema : table.schema;
  return unquoted({table.catalog.empty() ? database : table.catalog, home == "public" ? "" : home,
                   table.table});
}

}  // namespace logquake::connect
