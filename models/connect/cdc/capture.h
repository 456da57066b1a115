// What the snapshot and the stream of one start of a task share.
#pragma once

#include <string>

#include "models/connect/api/connector.h"
#include "models/connect/cdc/binlog_events.h"
#include "models/connect/cdc/schema_history.h"
#include "models/database/client/database_client.h"

namespace logquake::connect {

struct Capture {
  /// All are lent for its life.
  Capture(SourceTaskContext& task, const CdcSettings& asked, SchemaHistory& kept,
          database::DatabaseClient connected)
      : context(task),
        settings(asked),
        history(kept),
        client(std::move(connected)),
        events(asked) {}

  SourceTaskContext& context;
  const CdcSettings& settings;
  SchemaHistory& history;
  database::DatabaseClient client;
  database::ConnectionSettings login;  // for a second connection
  TableStructures structures;
  BinlogEvents events;
  bool has_gtid_sets = false;  // The connector is MySQL's, and the server has gtid_mode=ON.

  /// Blocks. Errors: as failure_of() has them.
  Result<std::vector<database::Row>> ask(const std::string& sql);
  /// Takes a definition into the structures, the history and the records. Blocks.
  Status define(const std::string& database, const std::string& ddl);
  /// Replaces a table's definition at the stream's position with the server's present one. Blocks.
  Status redefine(const std::string& database, const std::string& table, const std::string& ddl);
};

/// A lost connection and a lock that was not had in time are retriable; all else ends the task.
Error failure_of(const database::SqlError& error);

}  // namespace logquake::connect
