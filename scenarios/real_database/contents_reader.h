// Reads all of the user's tables on a real server, with plain SQL.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "scenarios/database/views/observed_database.h"
#include "scenarios/real_database/local_session.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::real_database {

/// One consistent read: of a MariaDB server, or of one PostgreSQL database.
struct TablesSnapshot {
  std::string prefix{};  // of the tables that it covers
  ledger::LogMark mark{};
  std::map<std::string, ledger::ObservedTable> tables{};
  std::set<std::string> unread{};  // further tables, which are locked or damaged
};

/// The settings that decide whether a commit survives.
struct CommitSettings {
  bool synchronous_commit = true;
  bool fsync = true;
  std::int32_t flush_log_at_commit = 1;
  std::int64_t sync_binlog = 1;  // also without a binary log
};

struct Reading {
  std::string version;
  CommitSettings settings;
  std::vector<TablesSnapshot> snapshots;  // none if no transaction has ended since the last reading
  Phrase damage;                          // a table that cannot be read, with the server's error
};

/// It never waits for a lock, because the holder may wait for a response that this reading delays.
class ContentsReader {
 public:
  virtual ~ContentsReader() = default;
  /// Blocks. `reach` is of the statements since the last reading.
  virtual database::SqlResult<Reading> read(Reach reach) = 0;
  /// False once the server has ended the session, as it does when it shuts down or recovers.
  virtual bool is_connected() const = 0;
  virtual void close() = 0;
};

std::unique_ptr<ContentsReader> postgres_reader(LocalPort& port);
std::unique_ptr<ContentsReader> mariadb_reader(LocalPort& port);

/// `default_sql` counts only if it is a plain number or text.
void add_column(ledger::ObservedTable& table, database::Column column,
                const std::string& default_sql);
void add_key_column(ledger::ObservedTable& table, std::size_t column);
/// Without a primary key, a row is named after its contents, so an update is a delete and an insert.
void add_rows(ledger::ObservedTable& table, TextRows rows);
/// With empty texts for NULL.
std::vector<std::string> texts_of(const TextRows::value_type& row);

}  // namespace logquake::scenario::real_database
