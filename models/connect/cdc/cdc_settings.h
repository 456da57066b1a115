// The settings of Debezium's connectors for MariaDB and MySQL. Source: C-DBZ-1 to 4; Debezium 2.7.0.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/connect/api/connector_plugin.h"
#include "models/connect/data/config_definition.h"
#include "sim/base/regex.h"
#include "sim/base/time.h"

namespace logquake::connect {

/// Whether `connector.class` names one of them.
bool is_cdc(const Properties& config);

ConfigDefinition cdc_definition();
std::vector<ConfigProblem> cdc_problems(const Properties& config);
std::vector<IdleSetting> cdc_idle_settings(const Properties& config);

/// An include list, or else an exclude list: whole names, without regard to case.
struct NameFilter {
  std::vector<Regex> included{};
  std::vector<Regex> excluded{};
  bool passes(std::string_view name) const;
};

struct CdcSettings {
  /// Errors: config.
  static Result<CdcSettings> of(const Properties& config);

  bool captures(const std::string& database) const;
  bool captures(const std::string& database, const std::string& table) const;
  /// "cdc.shop.users".
  std::string topic_of(const std::string& database, const std::string& table) const;
  /// By its letter: c, u, d, t.
  bool skips(std::string_view operation) const;

  std::string flavour;  // "mariadb", "mysql"
  std::string host_and_port;
  std::string user;
  std::string password;
  std::uint32_t server_id = 0;
  std::string prefix;
  NameFilter databases;
  NameFilter tables;          // "shop.users"
  NameFilter columns;         // "shop.users.id"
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
};

}  // namespace logquake::connect
