// How the JDBC connectors name tables and columns on MySQL and on PostgreSQL.
// Source: C-JSO-3, PG-JDBC-1, 3 and 4.
#pragma once

#include <string>
#include <string_view>

#include "models/connect/data/config_definition.h"
#include "models/connect/jdbc/table_id.h"
#include "models/database/values/engine_kind.h"

namespace logquake::connect {

struct JdbcDialect {
  const database::EngineKind* engine = &database::mariadb_engine;
  /// The upsert is ON CONFLICT, and not ON DUPLICATE KEY UPDATE.
  bool upserts_on_conflict = false;
  // PostgreSQL only.
  bool quotes = true;
  std::string database{};
  std::string schema = "public";  // the first of currentSchema
  bool has_untyped_strings = false;
  bool rewrites_batches = false;
  /// Outside UTC a cast makes the server read the value in the session's zone, `db.timezone`.
  std::string_view timestamp_placeholder = "?";

  /// By `connection.url`, its parameters and `quote.sql.identifiers`.
  static JdbcDialect of(const Properties& written);

  bool has_schemas() const { return engine->has_schemas; }
  bool has_strict_types() const { return engine->has_strict_types; }

  /// As a statement has them.
  std::string sql(std::string_view column) const;
  std::string sql(const TableId& table) const;
  /// As the server stores it.
  std::string stored(std::string_view name) const;
  TableId parse_table(std::string_view text) const;
  /// As facts and scenarios have it: "db.table", or "db.schema.table" outside `public`.
  std::string full_name(const TableId& table) const;
};

}  // namespace logquake::connect
