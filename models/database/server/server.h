// A database server as a program for a node.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/database/execution/script.h"
#include "models/database/server/redo_log.h"
#include "models/database/values/isolation.h"
#include "sim/node.h"

namespace logquake::database {

struct User {
  std::string name{};
  std::string password{};
};

struct ServerSettings {
  std::uint16_t port = 3306;
  /// Who may log in, beside those whom CREATE USER or GRANT makes; all privileges each. Without any
  /// user at all: anybody, with any password (chosen: scenarios that are not about logging in need
  /// not care).
  std::vector<User> users{};
  /// Applied once, on a fresh disk.
  std::vector<InitialDatabase> databases{};
  FlushLog flush_log = FlushLog::at_commit;  // innodb_flush_log_at_trx_commit
  Isolation isolation = Isolation::repeatable_read;
  std::string character_set =
      "utf8mb4";  // chosen: what distribution packages configure (C-DB-88); or latin1
  Duration innodb_lock_wait_timeout = 50s;
  Duration lock_wait_timeout = 86'400s;
  std::int32_t max_connections = 151;
  /// The redo log's size that calls for a checkpoint (chosen: small enough for long runs).
  std::int64_t checkpoint_bytes = 4 << 20;
  std::string time_zone = "SYSTEM";  // default_time_zone
  std::int64_t zone_offset_seconds = 0;
  std::optional<std::string> sql_mode{};
  std::uint32_t server_id = 1;
  std::optional<BinlogSettings> binlog{};  // nothing: log_bin is off
  ReplicationSettings replication{};
  /// Whom it follows from its first start, as by CHANGE MASTER TO and START SLAVE.
  PrimaryLink primary{};
};

/// Those of the settings that the engine obeys.
EngineSettings engine_settings_of(const ServerSettings& settings);

/// Runs a MariaDB-like server until the process dies. Initial SQL that fails is a failed check: see
/// check_initial(). Facts: facts.h. Source: C-DB-1 to 89, less what docs/supported.md lists.
void run_database(sim::Node& node, const ServerSettings& settings);

}  // namespace logquake::database
