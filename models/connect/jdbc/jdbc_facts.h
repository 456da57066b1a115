// What the JDBC connectors state about themselves, beside facts.h. Kinds and field names are an
// interface. A source table is the text "mydb.users"; a sink's is as its statements name it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/time.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::connect {

/// What facts call the table of a source that has a `query` of its own.
inline constexpr std::string_view own_query = "(query)";

/// The table monitor found another list of tables (C-JSO-10).
struct TablesListed {
  static constexpr std::string_view kind = "jdbc-source.tables-listed";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::vector<std::string> tables{};
  LOGQUAKE_FIELDS(connector, tables);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// A query of a table was answered. In incrementing mode its view holds no larger incrementing
/// value than `reached` (C-INV-11). What is committed later at or below what was reached may never
/// be read (C-JSO-72, 73).
struct QueryStarted {
  static constexpr std::string_view kind = "jdbc-source.query-started";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::int32_t task = 0;
  std::string table{};  // "mydb.users"
  std::string mode{};
  std::int64_t after = 0;    // the bound; -1 at first
  std::int64_t reached = 0;  // the largest value in the answer, else `after`
  std::int64_t rows = 0;
  /// In the timestamp modes the largest timestamp in the answer, as the table shows it.
  std::string reached_timestamp{};
  /// The last commit that the answer's view holds; 0 where the server does not say.
  std::int64_t seen_commit = 0;
  LOGQUAKE_FIELDS(connector, task, table, mode, after, reached, rows, reached_timestamp,
                  seen_commit);
  std::string sentence() const;
};

/// The database committed a put's changes to one table.
struct SinkRowsWritten {
  static constexpr std::string_view kind = "jdbc-sink.rows-written";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::int32_t task = 0;
  std::string table{};
  std::int64_t records = 0;
  std::string statement{};
  /// Of these records, how many changed nothing: insert.mode=update found no row to change.
  std::int64_t without_row = 0;
  // The database session; for checkers, and not shown.
  std::string server{};
  std::uint32_t connection = 0;
  LOGQUAKE_FIELDS(connector, task, table, records, statement, without_row);
  std::string sentence() const;
};

/// An upsert found a row by a unique key that is not the sink's, and changed that row (C-JSI-21):
/// the row of the record itself does not appear.
struct OtherRowChanged {
  static constexpr std::string_view kind = "jdbc-sink.other-row-changed";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::int32_t task = 0;
  std::string table{};
  std::string row{};         // that was to be written: "id=2"
  std::string unique_key{};  // by which another one was found
  std::string record{};      // "members-0 at offset 1"
  LOGQUAKE_FIELDS(connector, task, table, row, unique_key, record);
  std::string sentence() const;
};

/// A query failed and will be tried again from the last boundary (C-JSO-25).
struct QueryRetried {
  static constexpr std::string_view kind = "jdbc-source.query-retried";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::int32_t task = 0;
  std::string table{};
  std::string reason{};
  LOGQUAKE_FIELDS(connector, task, table, reason);
  std::string sentence() const;
};

/// The sink created or altered its target table (C-JSI-42, 45).
struct SinkTableChanged {
  static constexpr std::string_view kind = "jdbc-sink.table-changed";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::int32_t task = 0;
  std::string table{};
  std::string statement{};
  LOGQUAKE_FIELDS(connector, task, table, statement);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// An attempt to connect to a database failed.
struct DatabaseUnreachable {
  static constexpr std::string_view kind = "connect.database-unreachable";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::string url{};
  std::int32_t attempt = 0;
  std::int32_t attempts = 0;
  std::string reason{};
  LOGQUAKE_FIELDS(connector, url, attempt, attempts, reason);
  std::string sentence() const;
};

/// All that this file declares.
using JdbcFacts = sim::FactList<TablesListed, QueryStarted, SinkRowsWritten, OtherRowChanged,
                                QueryRetried, SinkTableChanged, DatabaseUnreachable>;

}  // namespace logquake::connect
