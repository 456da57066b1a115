// The settings of Debezium's source connectors. Source: C-DBZ-1 to 4; Debezium 2.7.0.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/connect/api/connector_plugin.h"
#include "models/connect/cdc/cdc_definition.h"
#include "models/connect/cdc/column_rules.h"
#include "models/connect/cdc/postgres_settings.h"
#include "models/connect/data/config_definition.h"
#include "models/database/values/engine_kind.h"
#include "sim/base/regex.h"
#include "sim/base/time.h"

namespace logquake::connect {

/// Whether `connector.class` names one of them.
bool is_cdc(const Properties& config);

/// An include list, or else an exclude list: whole names, without regard to case.
struct NameFilter {
  std::vector<Regex> included{};
  std::vector<Regex> excluded{};
  std::vector<Regex> excepted{};  // these never pass, even if they are included
  bool passes(std::string_view name) const;
  /// Ignores `excepted`.
  bool lists_pass(std::string_view name) const;
};

struct CdcSettings {
  /// Errors: config.
  static Result<CdcSettings> of(const Properties& written);

  // Tables are named as in facts. On PostgreSQL `table` is "users" in the schema public, otherwise
  // "schema.users".
  const database::EngineKind& engine() const {
    return postgres.database.empty() ? database::mariadb_engine : database::postgres_engine;
  }
  /// The database, or on PostgreSQL the schema, and the table's bare name.
  std::pair<std::string, std::string> parts_of(const std::string& database,
                                               const std::string& table) const;
  /// The inverse of parts_of() on PostgreSQL.
  static std::string table_in(const std::string& schema, const std::string& name);
  /// What filters and signals call the table "shop.users": the same, or "public.users".
  std::string id_of(const std::string& full_name) const;
  bool captures(const std::string& database) const;
  bool captures(const std::string& database, const std::string& table) const;
  /// Whether the schema history records the table; with an empty `table`, the database.
  bool keeps_ddl(const std::string& database, const std::string& table) const;
  /// "cdc.shop.users".
  std::string topic_of(const std::string& database, const std::string& table) const;
  /// By its letter: c, u, d, t.
  bool skips(std::string_view operation) const;

  std::string flavour;  // "mariadb", "mysql", "postgresql"
  std::string host_and_port;
  std::string user;
  std::string password;
  std::uint32_t server_id = 0;
  std::string prefix;
  NameFilter databases;       // on PostgreSQL, schemas
  NameFilter tables;          // "shop.users"
  NameFilter columns;         // "shop.users.id": masked, truncated and renamed ones are excepted
  std::string snapshot_mode;  // by its newer name
  std::string locking_mode;
  std::string decimal_mode;
  std::vector<std::string> skipped;
  std::string heartbeat_topic;
  std::string signal_table;  // "shop.debezium_signal"; empty: none
  std::int64_t chunk_size = 0;
  Properties history;  // what stands behind "schema.history.internal."
  bool has_connect_times = false;
  bool has_tombstones = true;
  bool tells_schema_changes = true;
  bool tells_transactions = false;
  bool tells_queries = false;
  std::int64_t batch_size = 0;
  Duration poll_interval{};
  Duration heartbeat_interval{};
  Duration connect_timeout{};
  Duration keep_alive{};
  Duration lock_timeout{};
  Duration restart_wait{};
  Duration snapshot_delay{};
  Duration streaming_delay{};
  std::int64_t max_retries = -1;  // negative: unlimited
  bool keeps_only_captured_databases = true;
  bool keeps_only_captured_tables = false;
  bool skips_unknown_tables = false;
  bool adjusts_schema_names = false;
  bool adjusts_field_names = false;
  bool has_precise_bigints = false;
  std::string binary_mode = "bytes";
  std::string delimiter = ".";
  std::string transaction_topic{};
  std::vector<ColumnRule> column_rules{};  // the first match applies
  std::vector<Regex> key_columns{};        // message.key.columns
  NameFilter message_prefixes{};
  PostgresCdcSettings postgres{};
};

}  // namespace logquake::connect
