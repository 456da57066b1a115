// Statements that change a table's rows, derived from its schema.
#pragma once

#include <string>
#include <vector>

#include "models/database/storage/engine.h"

namespace logquake::scenario::init {

/// The value of the column by which an outbox is routed, and the topic that results.
struct OutboxRoute {
  std::string column{};
  std::string value{};
  std::string topic{};
};

struct WantedChanges {
  bool updates = false;
  bool deletes = false;
  /// A polling source would read a new row only after its change, and so miss nothing.
  bool of_old_rows = false;
  OutboxRoute route{};  // PostgreSQL only
};

/// Returns an engine without databases, whose clock stands still.
std::unique_ptr<database::Engine> empty_engine();

/// One round of an SQL workload: rows for the parents of the table's foreign keys, then its own.
/// Each statement has worked on `engine`. Errors: why no row can be inserted.
Result<std::vector<std::string>> row_changes(database::Engine& engine, const std::string& database,
                                             const std::string& table, WantedChanges wanted);

}  // namespace logquake::scenario::init
