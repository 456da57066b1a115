// The storage engine: tables, transactions, locks and redo. Waiting, disk and clock are its
// carrier's. Source: C-DB-1 to 8, 20 to 37, 42, 60 to 62.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "models/database/binlog/binary_log.h"
#include "models/database/facts.h"
#include "models/database/replication_facts.h"
#include "models/database/storage/locks.h"
#include "models/database/storage/redo_record.h"
#include "models/database/storage/replication_state.h"
#include "models/database/storage/table.h"
#include "models/database/values/account.h"
#include "models/database/values/isolation.h"
#include "models/database/values/sql_error.h"
#include "models/database/values/view.h"

namespace logquake::database {

/// What the engine states; the carrier records it as it is.
using EngineFact = std::variant<RowInserted, RowUpdated, RowDeleted, TransactionCommitted,
                                TransactionRolledBack, TableCreated, TableAltered, TableEmptied,
                                LockWaited, GroupLogged, LogOpened, ChangeUnlogged, ReplicaWritten>;

/// What the engine asks of whoever runs it. Without `wait` every lock wait times out at once;
/// without `make_durable` commits are durable at once: that is how scripts are checked without a
/// simulation.
struct EngineCarrier {
  std::function<WallTime()> now{};
  /// Blocks until wake() is called for the transaction (true) or the time is over (false).
  std::function<bool(TransactionId, Duration)> wait{};
  std::function<void(TransactionId)> wake{};
  /// Ends the session of that number, or only tells whether there is one. Without it there is none.
  std::function<bool(std::uint32_t connection, bool only_query)> kill{};
  /// Blocks until the redo log up to `end` is as durable as the settings ask.
  std::function<void(std::int64_t end)> make_durable{};
  std::function<void(const EngineFact&, sim::EventId cause)> state{};
  /// What the present task's next fact would be caused by.
  std::function<sim::EventId()> cause{};
  /// Blocks until the files are as the binary log is now, and as durable as the settings ask; with
  /// `syncs` durable in any case, and the redo log before them.
  std::function<void(bool syncs)> write_binlog{};
  /// Blocks until a replica has the group, or is waited for no more.
  std::function<void(const Gtid&)> await_replica{};
  /// Blocks until a replica's threads do as the ReplicationState says, and that is durable.
  std::function<void()> steer_replica{};
};

struct EngineSettings {
  Isolation isolation = Isolation::repeatable_read;
  std::string character_set = "utf8mb4";
  Duration innodb_lock_wait_timeout = 50s;
  Duration lock_wait_timeout = 86'400s;
  /// Whether commits survive a power loss: innodb_flush_log_at_trx_commit=1.
  bool durable_commits = true;
  bool persists_auto_increment = true;
  /// Commits are answered and forgotten: the defect of that name.
  bool stores_nothing = false;
  /// What @@innodb_flush_log_at_trx_commit answers.
  std::int32_t flush_log_at_commit = 1;
  /// Users whom the server knows by its settings: GRANT finds them.
  std::vector<std::string> users{"root"};
  // What sessions begin with.
  std::string time_zone = "SYSTEM";
  std::int64_t zone_offset_seconds = 0;
  std::optional<std::string> sql_mode{};  // nothing: the server's own
  std::uint32_t server_id = 1;
  std::optional<BinlogSettings> binlog{};  // nothing: log_bin is off
  ReplicationSettings replication{};
  /// Defects of the same names.
  bool logs_before_prepare = false;
  bool recovers_all_prepared = false;
  bool purges_too_much = false;
};

/// The most that PURGE BINARY LOGS statements have asked for since the start or RESET MASTER.
struct RequestedPurge {
  std::string to_file{};
  std::int64_t before_time = 0;
};

/// A change of one row, as the binary log would tell it.
struct RowChange {
  TableId table;
  std::string key_before;
  std::string key;
  std::shared_ptr<const Row> before;  // null: inserted
  std::shared_ptr<const Row> after;   // null: deleted
  sim::EventId cause{};               // what the statement came from
  bool is_cascade = false;            // which the binary log does not tell (C-DB-45)
};

/// Tells that a change is a replica's, and comes from its primary.
struct Relay {
  const RelayedGroup* group = nullptr;
  bool commits_position = true;  // false only by a defect
  bool is_prelude = false;       // it only clears the way for the group's own statement
};

struct Transaction {
  TransactionId id;
  std::uint32_t connection = 0;
  Isolation isolation = Isolation::repeatable_read;
  bool read_only = false;
  std::optional<ReadView> view;                       // made by the first consistent read (C-DB-21)
  std::vector<std::pair<TableId, std::string>> undo;  // versions pushed, in order
  std::vector<RowChange> changes;
  struct Mark {
    std::string name;
    std::size_t undo = 0;
    std::size_t changes = 0;
    bool is_first = false;  // a savepoint that was set before any table was used
    std::size_t events = 0;
  };
  std::vector<Mark> savepoints;
  sim::EventId cause;
  bool is_committed = false;
  bool is_interrupted = false;  // while it waited for a lock

  /// For the binary log, of the statements that are complete.
  std::vector<BinlogEvent> events;
  Relay relay;
  std::optional<Duration> row_lock_timeout;  // in the place of the server's
  std::optional<Duration> definition_lock_timeout;
  bool is_sleeping = false;

  Mark mark(std::string name = {}) const {
    return {std::move(name), undo.size(), changes.size(), false, events.size()};
  }
};

/// As the binary log tells times.
inline std::uint32_t seconds_of(WallTime time) {
  return static_cast<std::uint32_t>(
      std::chrono::duration_cast<std::chrono::seconds>(time.time_since_epoch()).count());
}

/// The row behind a key, or the table's end: whose gap the key lies in.
LockName name_behind(const Table& table, const std::string& key);

class Engine {
 public:
  Engine(EngineSettings settings, EngineCarrier carrier);

  const EngineSettings& settings() const { return settings_; }
  WallTime now() const { return carrier_.now(); }

  // ---- definitions ----
  bool has_database(const std::string& name) const { return databases_.count(name) > 0; }
  std::vector<std::string> databases() const;
  std::vector<std::string> tables_of(const std::string& database) const;
  /// The table, or null.
  Table* find(const std::string& database, const std::string& table);
  Table* find(TableId id);

  SqlStatus create_database(const std::string& name, std::string collation = {});
  /// The collation of new tables; of an unknown database the server's.
  std::string collation_of(const std::string& database) const;
  void set_collation(const std::string& database, std::string collation);
  SqlStatus drop_database(const std::string& name);
  Table& create_table(TableSchema schema, std::uint64_t first_id);
  void drop_table(Table& table);
  /// A new, empty table takes the old one's place: old snapshots see 1412.
  Table& truncate(Table& table);
  void add_columns(Table& table, std::vector<Column> columns, std::vector<Index> unique = {});
  /// A row on its way into another table: where it was, and what it is there.
  struct MovedRow {
    std::string key;
    Row row;
  };
  /// A table of another schema takes this one's place, with these of its rows. Old snapshots see
  /// 1412.
  void replace(Table& table, TableSchema schema, std::vector<MovedRow> rows, std::uint64_t next_id);
  /// Its rows and its number stay, and foreign keys follow it.
  void rename(Table& table, const std::string& database, const std::string& name);
  /// The foreign keys that refer to a table, and whose they are.
  std::vector<std::pair<TableId, ForeignKey>> references_to(const std::string& database,
                                                            const std::string& table) const;

  /// Writes a definition into the redo log and waits until it is durable. The number for the next
  /// table is that of before the change.
  void log_definition(RedoDefinition definition, std::optional<BinlogEvent> query = {},
                      Relay relay = {});
  TableId next_table() const { return TableId(next_table_); }

  // ---- views ----
  /// In the order in which they were made.
  const std::vector<View>& views() const { return views_; }
  /// The view, or null.
  const View* find_view(const std::string& database, const std::string& name) const;
  /// In the place of one of its name, if there is one.
  void set_view(View view);
  void drop_view(const std::string& database, const std::string& name);

  // ---- users that statements made ----
  /// Passwords by name and host.
  using Accounts = std::map<std::pair<std::string, std::string>, std::string>;
  const Accounts& accounts() const { return accounts_; }
  void set_account(const Account& account);
  void drop_account(const Account& account) { accounts_.erase({account.name, account.host}); }

  // ---- transactions ----
  Transaction& begin(std::uint32_t connection, Isolation isolation, bool read_only);
  /// KILL: ends a wait for a lock, and the session unless only its query is meant. Errors: 1094.
  SqlStatus kill(std::uint32_t connection, bool only_query);
  /// Blocks until durable and visible, and while a global read lock is held; the transaction is
  /// gone afterwards.
  void commit(Transaction& transaction);
  void rollback(Transaction& transaction, std::string_view why);
  /// Undoes what came after the mark. Locks and snapshot stay, unless the mark is_first.
  void undo_to(Transaction& transaction, const Transaction::Mark& mark);
  Transaction::Mark savepoint(const Transaction& transaction, std::string name) const;
  /// The view of a consistent read, as the isolation level has it. Source: C-DB-21 to 23.
  ReadView view_for_statement(Transaction& transaction);
  void open_view(Transaction& transaction);
  /// At the end of a statement: READ COMMITTED forgets its view.
  void close_statement(Transaction& transaction);

  /// Blocks while others hold what conflicts; `waited` tells whether the world may have changed
  /// meanwhile. Errors: 1205; 1213 (the caller must then roll back the whole transaction).
  SqlStatus lock(Transaction& transaction, const LockName& name, LockMode mode, bool& waited,
                 LockKind kind = LockKind::record);
  /// Whether lock() would block.
  bool would_wait(Transaction& transaction, const LockName& name, LockMode mode);
  /// Before rows of the table are locked so.
  void intend(Transaction& transaction, TableId table, LockMode mode) {
    locks_.intend(transaction.id, table, mode);
  }
  /// Waits until a row may be written under the key: for its gap, or for the deleted row that is
  /// there.
  SqlStatus intend_insert(Transaction& transaction, TableId table, const std::string& key,
                          bool& waited);
  void lock_gap(Transaction& transaction, TableId table, Gap gap) {
    locks_.lock_gap(transaction.id, table, std::move(gap));
  }
  void unlock(Transaction& transaction, const LockName& name, std::optional<LockMode> mode = {});
  const LockTable& locks() const { return locks_; }
  /// The connection that holds an exclusive lock on the name.
  std::optional<std::uint32_t> owner_of(const LockName& name) const;
  /// Lets the victim of a deadlock go on with the locks that it has.
  void cancel_wait(const Transaction& transaction);
  /// Blocks for that long. Errors: 1317 after a KILL.
  SqlStatus sleep(std::uint32_t connection, Duration length);

  /// Puts a new version under the key; the caller holds its lock, or intended the insert.
  void write(Transaction& transaction, Table& table, const std::string& key,
             std::shared_ptr<const Row> row);
  void note_change(Transaction& transaction, RowChange change);

  /// Takes `count` ids; never given back (C-DB-1, 3). The caller checks the column's range.
  std::uint64_t take_ids(Table& table, std::uint64_t count);
  /// An explicit id moves the counter (C-DB-4).
  void use_id(Table& table, std::uint64_t used);
  void set_next_id(Table& table, std::uint64_t next);

  // ---- the binary log ----
  /// Null where it is off.
  BinaryLog* binlog() { return binlog_ ? &*binlog_ : nullptr; }
  const BinaryLog* binlog() const { return binlog_ ? &*binlog_ : nullptr; }
  /// After a statement has changed the log's files: blocks until that is durable.
  void sync_binlog() const;
  RequestedPurge& requested_purge() { return requested_purge_; }
  const RequestedPurge& requested_purge() const { return requested_purge_; }
  /// Whether that session has changed rows that other sessions cannot see yet.
  bool has_uncommitted_changes(std::uint32_t connection) const;
  /// Begins a file after a start, or anew: `why` as LogOpened has it.
  void open_binlog(std::string why);
  /// The present time as events have it.
  std::uint32_t seconds_now() const { return seconds_of(now()); }
  std::uint64_t take_xid() { return next_xid_++; }

  // ---- replication ----
  ReplicationState& replication() { return replication_; }
  const ReplicationState& replication() const { return replication_; }
  /// After a statement has changed that state. Blocks as the carrier does.
  void steer_replica();
  /// Puts link and position into the redo log.
  void log_replica() { log(RedoReplica{replication_.link, replication_.applied}); }

  // ---- redo ----
  /// Bytes appended since the last call, for the carrier to write.
  Bytes take_redo();
  std::int64_t redo_end() const { return redo_end_; }
  /// Whether no commit is under way: then snapshot() and the redo log say the same.
  bool is_quiet() const { return pending_.empty() && redo_.empty(); }
  bool is_committing() const { return !pending_.empty(); }
  void log(const RedoRecord& record);
  /// Applies a record read back. Definitions need a session: see RedoLog.
  void apply(const RedoCommit& commit);
  void apply(const RedoCounter& counter);
  void apply(const RedoInDoubt& doubt);
  /// Tells that a definition was replayed.
  void note_replayed() { is_next_in_doubt_ = false; }
  void apply(const RedoOutcome& outcome);
  /// After the last record, with the binary log open: commits what was prepared and
  /// is in that log, rolls the rest back, and logs the definitions that it lacks (C-DB-62).
  void resolve_doubts();
  void set_next_table(TableId next) { next_table_ = next.value(); }
  /// After the last record: states commits whose facts the crash may have swallowed, and sets
  /// counters.
  std::int64_t finish_recovery();
  CommitNumber last_commit() const { return visible_; }
  /// Of what is committed, in the order of the tables' names.
  std::vector<TableSum> sums() const;
  /// Every table, by its full name.
  std::map<std::string, const Table*> tables() const;
  /// What is committed, by key; keys and rows are as facts show them.
  std::map<std::string, RowImage> committed_rows(const Table& table) const;
  /// Everything committed, as records that rebuild it. Definitions carry their text in `sql`.
  std::vector<RedoRecord> snapshot() const;

 private:
  struct Pending {
    std::int64_t redo_end = 0;
    CommitNumber number;
    Transaction* transaction = nullptr;  // null: a definition
    EventGroup group{};                  // until the binary log has it
    std::optional<Gtid> gtid{};
  };
  struct Doubt {
    EventGroup group;
    std::optional<RedoCommit> commit;  // nothing: a definition, which stands in any case
  };
  struct History {
    CommitNumber commit;
    TableId table;
    std::string key;
  };

  /// Whether the row's newest version is the transaction's own; if it is another's, that one's
  /// lock is entered.
  bool show_writer(const Transaction& transaction, const LockName& name);
  void pass_locks_on(const Table& table, const std::string& key);
  std::vector<LockHolder> holders_before(const Transaction& transaction) const;
  SqlStatus wait(Transaction& transaction, const LockName& name, bool is_insert_intention,
                 LockTable::Answer answer);
  /// The events as a group with the next GTID, which is logged as in doubt.
  EventGroup prepare(std::vector<BinlogEvent> events, bool is_definition, Relay relay);
  std::uint64_t next_sequence() const;
  /// States what a change is to the binary log and to a primary; the position that it brings.
  std::optional<ReplicaPosition> announce(CommitNumber commit, bool is_unlogged, Relay relay);
  /// Blocks until the redo up to there is durable, and what it prepared is logged and visible.
  void see_through(std::int64_t redo_end);
  void append_groups_up_to(std::int64_t redo_end);
  void append_group(const EventGroup& group, CommitNumber commit, sim::EventId cause);
  void apply_committed(const RedoCommit& commit);
  void complete_up_to(std::int64_t redo_end);
  void state_changes(const Transaction& transaction, CommitNumber number);
  void finish(Transaction& transaction);
  void wake_all();
  void purge();
  void state(const EngineFact& fact, sim::EventId cause) const;
  RowImage image_of(const Table& table, const Row& row) const;
  std::string key_text_of(const Table& table, const std::string& key, const Row& row) const;

  EngineSettings settings_;
  EngineCarrier carrier_;
  LockTable locks_;
  std::map<std::string, std::map<std::string, TableId>> databases_;
  std::map<std::string, std::string> collations_;  // of databases that have their own
  Accounts accounts_;
  std::vector<View> views_;
  std::map<TableId, std::unique_ptr<Table>> tables_;
  std::map<TransactionId, std::unique_ptr<Transaction>> transactions_;
  RequestedPurge requested_purge_;
  std::int32_t next_table_ = 1;
  std::int64_t definitions_ = 0;  // counts created tables
  std::int64_t next_transaction_ = 1;
  CommitNumber next_commit_{1};
  CommitNumber visible_;         // the last commit that others see
  CommitNumber stated_up_to_;    // the last commit whose facts are stated
  std::deque<Pending> pending_;  // in the order of the redo log
  std::deque<History> history_;
  Bytes redo_;
  std::int64_t redo_end_ = 0;
  std::vector<RedoCommit> unstated_;  // while recovering
  std::optional<BinaryLog> binlog_;
  ReplicationState replication_{.settings = settings_.replication};
  std::deque<Doubt> doubts_;  // while recovering
  bool is_next_in_doubt_ = false;
  std::uint64_t next_xid_ = 1;
  std::vector<EngineFact> definition_facts_;  // stated once the definition is durable
};

}  // namespace logquake::database
