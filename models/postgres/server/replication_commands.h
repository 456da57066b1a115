// The grammar of a replication connection's commands. Source: PG-WIRE-7.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "models/postgres/values/errors.h"
#include "models/postgres/wire/messages.h"

namespace logquake::postgres {

struct ReplicationCommand {
  enum class Kind : std::uint8_t { sql, identify_system, directory_mode, create, drop, start };
  enum class SnapshotAction : std::uint8_t { exported, used, dropped };
  /// An option without a value is "true".
  using Options = std::map<std::string, std::string>;

  Kind kind = Kind::sql;
  CreateSlot slot{};  // of `drop` and `start`, only the name
  SnapshotAction snapshot = SnapshotAction::exported;
  bool waits = false;  // of `drop`
  Lsn from = 0;        // of `start`
  Options plugin_options{};
};

/// Any text that does not begin with a command's keyword is `Kind::sql`.
/// Errors: 42601, 22023, XX000, and 0A000 for physical replication and two-phase commit.
SqlResult<ReplicationCommand> parse_replication_command(std::string_view text, int major_version);

/// Checks the options of START_REPLICATION as pgoutput does. Errors: 22023, 42601, 0A000, XX000.
SqlResult<StartReplication> pgoutput_request(const ReplicationCommand& start, int major_version);

}  // namespace logquake::postgres
