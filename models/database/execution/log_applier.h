// Does again what a binary log tells, as a replica's SQL thread does. Source: C-DB-45, 71.
#pragma once

#include <map>

#include "models/database/binlog/event.h"
#include "models/database/execution/session.h"

namespace logquake::database {

class LogApplier {
 public:
  /// Must be destroyed before the engine.
  explicit LogApplier(Engine& engine) : session_(engine, {.connection = 0, .database = {}}) {}

  /// The next event. Errors: those of its statement; 1032 for a row that is not there, 1677 for a
  /// table that has other columns. The group is rolled back then.
  SqlStatus apply(const BinlogEvent& event);

 private:
  SqlStatus run(std::string_view sql, std::vector<Value> parameters = {});
  SqlStatus apply_query(const QueryEvent& query, std::uint32_t time);
  SqlStatus apply_rows(const RowsEvent& rows);

  Session session_;
  std::map<std::uint64_t, TableMapEvent> maps_;
};

}  // namespace logquake::database
