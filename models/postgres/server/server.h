// A PostgreSQL server as a node's program.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "sim/base/setting_table.h"
#include "sim/node.h"

namespace logquake::postgres {

struct ServerSettings {
  struct User {
    std::string name{};
    std::string password{};
  };
  struct Database {
    std::string name{};
    std::string sql{};  // a psql script
  };
  /// primary_conninfo. The standby's application_name is its node's name, unless one is given.
  struct Primary {
    sim::Address address{};  // no host: this server is no standby
    User user{"postgres", ""};
    std::string application_name{};
  };

  std::uint16_t port = 5432;
  int major_version = 17;
  /// The first runs the scripts. Without any, only roles that have a password need one.
  std::vector<User> users{};
  /// Created on an empty disk. A standby takes a base backup instead.
  std::vector<Database> databases{};
  std::vector<std::string> physical_slots{};  // created with them
  /// As read_postgresql_conf() leaves them.
  std::map<std::string, std::string, std::less<>> conf{};
  /// Room for WAL segments, in bytes; 0: no limit (PG-WAL-8).
  std::int64_t disk_size = 0;
  bool has_decoderbufs = false;
  Primary primary{};
  /// While this is true, a standby keeps its copy of a failover slot at once, as if the slot had
  /// been advancing for long (PG-REP-6). May be null.
  std::shared_ptr<const bool> is_warming_up{};
};

/// Adds the settings of a postgresql.conf to `settings.conf`; set `major_version` first. The last
/// line for a name wins. It also takes wal_segment_size, which initdb would fix, from 16kB up.
SettingsReport read_postgresql_conf(std::string_view text, ServerSettings& settings);

/// Runs until the process dies. A script that fails is a failed check: try it with a Trial.
/// Source: postgres.md, sections 1 and 2.
void run_postgres(sim::Node& node, const ServerSettings& settings);

}  // namespace logquake::postgres
