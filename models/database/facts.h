// What database servers state about themselves: all that checkers, fault triggers and reports read.
// Kinds and field names are an interface. A `table` is always the text "mydb.users"; the stating
// node is the server.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/database/values/ids.h"
#include "sim/base/bytes.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::database {

class Engine;

/// One column of a row image; no text is NULL.
struct ColumnImage {
  std::string column{};
  std::optional<std::string> value{};
  bool operator==(const ColumnImage&) const = default;
  LOGQUAKE_FIELDS(column, value);
};
using RowImage = std::vector<ColumnImage>;
/// "id=1 name=NULL".
std::string to_text(const RowImage& image);

/// The server has its data and accepts connections.
struct ServerStarted {
  static constexpr std::string_view kind = "database.server-started";
  static constexpr sim::Level level = sim::Level::info;
  std::vector<std::string> databases;
  std::int32_t flush_log_at_commit = 1;  // innodb_flush_log_at_trx_commit
  bool fresh = false;                    // the disk was empty: the initial SQL was applied
  /// For the ledger, which reads the tables when the run is over. Expires with the process.
  std::weak_ptr<const Engine> engine{};
  LOGQUAKE_FIELDS(databases, flush_log_at_commit, fresh);
  std::string sentence() const;
  std::string subject() const { return "database"; }
  std::string state() const { return "up"; }
};

/// The redo log was replayed. Commits above `last_commit` stated before the crash are gone: they
/// must have been promised by nobody, or the settings excuse it (C-DB-62).
struct Recovered {
  static constexpr std::string_view kind = "database.recovered";
  static constexpr sim::Level level = sim::Level::info;
  CommitNumber last_commit;
  std::int64_t replayed = 0;   // redo records
  std::int64_t bytes_cut = 0;  // of a torn end
  LOGQUAKE_FIELDS(last_commit, replayed, bytes_cut);
  std::string sentence() const;
};

/// A row as a committed transaction left it. `commit` counts up; a fact of a commit that was
/// already stated may come again after a recovery, unchanged.
struct RowInserted {
  static constexpr std::string_view kind = "database.row-inserted";
  static constexpr sim::Level level = sim::Level::info;
  CommitNumber commit;
  std::string table;
  std::string key;  // of the primary key: "1"; a number of its own where there is none: "row 1"
  RowImage row;
  LOGQUAKE_FIELDS(commit, table, key, row);
  std::string sentence() const;
};
struct RowUpdated {
  static constexpr std::string_view kind = "database.row-updated";
  static constexpr sim::Level level = sim::Level::info;
  CommitNumber commit;
  std::string table;
  std::string key;         // after the change
  std::string key_before;  // the same unless the key itself was changed
  RowImage before;
  RowImage row;
  LOGQUAKE_FIELDS(commit, table, key, key_before, before, row);
  std::string sentence() const;
};
struct RowDeleted {
  static constexpr std::string_view kind = "database.row-deleted";
  static constexpr sim::Level level = sim::Level::info;
  CommitNumber commit;
  std::string table;
  std::string key;
  RowImage row;  // as it was
  LOGQUAKE_FIELDS(commit, table, key, row);
  std::string sentence() const;
};

/// A transaction that changed rows is committed and visible; its rows' facts came just before. It
/// survives a power loss if `durable` (the settings promise it).
struct TransactionCommitted {
  static constexpr std::string_view kind = "database.transaction-committed";
  static constexpr sim::Level level = sim::Level::info;
  CommitNumber commit;
  std::int64_t rows = 0;
  std::uint32_t connection = 0;  // 0: restated by recovery
  bool durable = true;
  LOGQUAKE_FIELDS(commit, rows, connection, durable);
  std::string sentence() const;
  std::string subject() const { return "database"; }
  std::string state() const;
};

/// A transaction goes into the binary log, or a definition (`commit` is 0). A crash may still take it.
struct GroupLogged {
  static constexpr std::string_view kind = "database.group-logged";
  static constexpr sim::Level level = sim::Level::debug;
  CommitNumber commit;
  std::string gtid;
  std::string file;
  std::int64_t position = 0;              // of its first event
  std::shared_ptr<const Bytes> events{};  // as the file has them; for checkers, and not shown
  LOGQUAKE_FIELDS(commit, gtid, file, position);
  std::string sentence() const;
};
/// The binary log goes on in a new file after a start, or begins anew.
struct LogOpened {
  static constexpr std::string_view kind = "database.log-opened";
  static constexpr sim::Level level = sim::Level::info;
  std::string file;
  std::int64_t sequence = 0;  // of the last group that it has
  std::string why;            // "first start", "start", "reset"
  std::string gtid{};         // of that group
  LOGQUAKE_FIELDS(file, sequence, why, gtid);
  std::string sentence() const;
};
/// What a table holds, in short.
struct TableSum {
  std::string table;
  std::int64_t rows = 0;
  std::uint64_t checksum = 0;  // of its columns and rows
  bool operator==(const TableSum&) const = default;
  LOGQUAKE_FIELDS(table, rows, checksum);
};
/// The tables of a server with a binary log, while no commit is under way: after a start, and now
/// and then (C-INV-80).
struct TablesSummed {
  static constexpr std::string_view kind = "database.tables-summed";
  static constexpr sim::Level level = sim::Level::debug;
  std::vector<TableSum> tables;
  std::int32_t flush_log_at_commit = 1;  // innodb_flush_log_at_trx_commit
  std::int64_t sync_binlog = 0;
  std::string character_set = "utf8mb4";  // the server's
  LOGQUAKE_FIELDS(tables, flush_log_at_commit, sync_binlog, character_set);
  std::string sentence() const;
};
/// A session with sql_log_bin=0, or a replica without log_slave_updates, is about to change something.
struct ChangeUnlogged {
  static constexpr std::string_view kind = "database.change-unlogged";
  static constexpr sim::Level level = sim::Level::info;
  CommitNumber commit;  // 0: a definition
  bool replicated = false;
  LOGQUAKE_FIELDS(commit, replicated);
  std::string sentence() const;
};
/// A replica or a connector asks for the binary log.
struct LogRequested {
  static constexpr std::string_view kind = "database.log-requested";
  static constexpr sim::Level level = sim::Level::info;
  std::uint32_t reader = 0;  // its server id
  std::string from;          // "mysqld-bin.000001:4", "GTID 0-1-17"
  std::string refusal{};     // the message of error 1236
  LOGQUAKE_FIELDS(reader, from, refusal);
  std::string sentence() const;
};

/// An open transaction with changes was undone: asked for, or because its connection was lost, or
/// as a deadlock's victim.
struct TransactionRolledBack {
  static constexpr std::string_view kind = "database.transaction-rolled-back";
  static constexpr sim::Level level = sim::Level::info;
  std::uint32_t connection = 0;
  std::int64_t rows = 0;
  std::string why;
  LOGQUAKE_FIELDS(connection, rows, why);
  std::string sentence() const;
};

struct TableCreated {
  static constexpr std::string_view kind = "database.table-created";
  static constexpr sim::Level level = sim::Level::info;
  std::string table;
  std::vector<std::string> columns;
  LOGQUAKE_FIELDS(table, columns);
  std::string sentence() const;
};
struct TableAltered {
  static constexpr std::string_view kind = "database.table-altered";
  static constexpr sim::Level level = sim::Level::info;
  std::string table;
  std::vector<std::string> columns;
  LOGQUAKE_FIELDS(table, columns);
  std::string sentence() const;
};
/// The table and all its rows are gone: dropped, or emptied by TRUNCATE (then `dropped` is false).
struct TableEmptied {
  static constexpr std::string_view kind = "database.table-emptied";
  static constexpr sim::Level level = sim::Level::info;
  std::string table;
  bool dropped = false;
  LOGQUAKE_FIELDS(table, dropped);
  std::string sentence() const;
};

struct ConnectionOpened {
  static constexpr std::string_view kind = "database.connection-opened";
  static constexpr sim::Level level = sim::Level::debug;
  std::uint32_t connection = 0;
  std::string user;
  std::string database;
  LOGQUAKE_FIELDS(connection, user, database);
  std::string sentence() const;
};
struct ConnectionClosed {
  static constexpr std::string_view kind = "database.connection-closed";
  static constexpr sim::Level level = sim::Level::debug;
  std::uint32_t connection = 0;
  std::string why;
  LOGQUAKE_FIELDS(connection, why);
  std::string sentence() const;
};
/// A statement failed.
struct StatementFailed {
  static constexpr std::string_view kind = "database.statement-failed";
  static constexpr sim::Level level = sim::Level::info;
  std::uint32_t connection = 0;
  std::int32_t number = 0;
  std::string message;
  std::string sql;
  LOGQUAKE_FIELDS(connection, number, message, sql);
  std::string sentence() const;
};
/// Whose lock is in the way: KILL takes the number.
struct LockHolder {
  std::uint32_t connection = 0;
  std::string host{};  // of its client
  LOGQUAKE_FIELDS(connection, host);
};
/// A transaction waits for another's lock.
struct LockWaited {
  static constexpr std::string_view kind = "database.lock-waited";
  static constexpr sim::Level level = sim::Level::debug;
  std::uint32_t connection = 0;
  std::string table;
  std::string what;                   // "row", "gap", "definition"
  std::vector<LockHolder> holders{};  // and those that came before
  LOGQUAKE_FIELDS(connection, table, what, holders);
  std::string sentence() const;
};

/// All that this file declares.
using DatabaseFacts =
    sim::FactList<ServerStarted, Recovered, RowInserted, RowUpdated, RowDeleted,
                  TransactionCommitted, TransactionRolledBack, TableCreated, TableAltered,
                  TableEmptied, ConnectionOpened, ConnectionClosed, StatementFailed, LockWaited,
                  GroupLogged, LogOpened, TablesSummed, ChangeUnlogged, LogRequested>;

}  // namespace logquake::database
