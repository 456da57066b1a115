// The database engines, and the properties in which they differ.
//
// An engine is chosen once, from a scenario's `engine`, a JDBC URL or a Debezium class. Other code
// asks it for the property that it depends on. Only a factory of engine-specific code compares engines.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

#include "sim/base/format.h"

namespace logquake::database {

struct EngineKind {
  std::string_view name;        // as a scenario's `engine` has it
  std::string_view url_scheme;  // also the subprotocol of JDBC
  std::uint16_t port;
  /// The name of the system's own database, which is also the usual host name.
  std::string_view system_database;
  std::string_view admin_user;
  std::string_view client_program;
  char identifier_quote;
  char quote_in_errors;  // around a name in an error message
  std::string_view serial_type;
  std::string (*kill_statement)(std::int64_t session);

  /// Changes are read from the WAL through slots. Otherwise they are read from a binary log.
  bool has_wal;
  /// A table is in a schema of a database, and a session sees only the database of its login.
  bool has_schemas;
  /// Standbys copy the whole server, with its roles. Otherwise replicas apply the binary log.
  bool has_standbys;
  /// An error aborts the whole transaction (PG-TXN-4), and DDL is part of it (PG-TXN-5).
  bool has_strict_transactions;
  /// The server does not convert a parameter to the type of its column, so clients cast.
  bool has_strict_types;
  /// The current time is an instant. Otherwise it is a reading in the session's time zone.
  bool has_instants;
};

inline constexpr EngineKind mariadb_engine{
    .name = "mariadb",
    .url_scheme = "mysql",
    .port = 3306,
    .system_database = "mysql",
    .admin_user = "root",
    .client_program = "mariadb",
    .identifier_quote = '`',
    .quote_in_errors = '\'',
    .serial_type = "bigint auto_increment",
    .kill_statement = [](std::int64_t session) { return format("KILL {}", session); },
    .has_wal = false,
    .has_schemas = false,
    .has_standbys = false,
    .has_strict_transactions = false,
    .has_strict_types = false,
    .has_instants = false};

inline constexpr EngineKind postgres_engine{
    .name = "postgres",
    .url_scheme = "postgresql",
    .port = 5432,
    .system_database = "postgres",
    .admin_user = "postgres",
    .client_program = "psql",
    .identifier_quote = '"',
    .quote_in_errors = '"',
    .serial_type = "bigserial",
    .kill_statement =
        [](std::int64_t session) { return format("SELECT pg_terminate_backend({})", session); },
    .has_wal = true,
    .has_schemas = true,
    .has_standbys = true,
    .has_strict_transactions = true,
    .has_strict_types = true,
    .has_instants = true};

/// Returns the engine with that name or URL scheme, in lower case. Returns null for any other text.
constexpr const EngineKind* engine_named(std::string_view text) {
  for (const auto* each : {&mariadb_engine, &postgres_engine}) {
    if (text == each->name || text == each->url_scheme) return each;
  }
  return nullptr;
}

}  // namespace logquake::database
