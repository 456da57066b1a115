// Counts the row changes in one transaction of a binary log.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "models/database/facts.h"

namespace logquake::scenario {

/// How many rows a transaction of the log changes, by database, table and Debezium's letter.
struct LoggedChange {
  std::string database;
  std::string table;
  std::string operation;
  std::int64_t rows = 0;
};

std::vector<LoggedChange> logged_changes_of(const database::GroupLogged& group);

}  // namespace logquake::scenario
