// Does again what a binary log tells, as a replica's SQL thread does. Source: C-DB-45, 71.
#pragma once

#include <map>

#include "models/database/binlog/event.h"
#include "models/database/execution/session.h"

namespace logquake::database {

class LogApplier {
 public:
  /// Must be destroyed before the engine.
  explicit LogApplier(Engine& engine, std::uint32_t connection = 0)
      : session_(engine, {.connection = connection, .database = {}}) {}

  /// The next event. Errors: those of its statement; 1032 for a row that is not there, 1677 for a
  /// table that has other columns. The group is rolled back then.
  SqlStatus apply(const BinlogEvent& event);
  /// The events to come are those of this group of a relay log, which is lent until the next.
  void relay(const RelayedGroup* group, bool commits_position) {
    session_.relay({group, commits_position});
  }

 private:
  SqlStatus run(std::string_view sql, std::vector<Value> parameters = {});
  SqlStatus apply_query(const QueryEvent& query, std::uint32_t time);
  SqlStatus apply_rows(const RowsEvent& rows);

  Session session_;
  std::map<std::uint64_t, TableMapEvent> maps_;
};

}  // namespace logquake::database
