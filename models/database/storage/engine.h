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

#include "models/database/facts.h"
#include "models/database/storage/locks.h"
#include "models/database/storage/redo_record.h"
#include "models/database/storage/table.h"
#include "models/database/values/account.h"
#include "models/database/values/isolation.h"
#include "models/database/values/sql_error.h"
#include "models/database/values/view.h"

namespace logquake::database {

/// What the engine states; the carrier records it as it is.
using EngineFact =
    std::variant<RowInserted, RowUpdated, RowDeleted, TransactionCommitted, TransactionRolledBack,
                 TableCreated, TableAltered, TableEmptied, LockWaited>;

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
};

/// A change of one row, as the binary log would tell it.
struct RowChange {
  TableId table;
  std::string key_before;
  std::string key;
  std::shared_ptr<const Row> before;  // null: inserted
  std::shared_ptr<const Row> after;   // null: deleted
  sim::EventId cause{};               // what the statement came from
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
  };
  std::vector<Mark> savepoints;
  sim::EventId cause;
  bool is_committed = false;
  bool is_interrupted = false;  // while it waited for a lock

  Mark mark(std::string name = {}) const { return {std::move(name), undo.size(), changes.size()}; }
};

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
  void log_definition(RedoDefinition definition);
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
  /// Blocks until durable and visible; the transaction is gone afterwards.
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

  /// Puts a new version under the key; the caller holds its lock, or intended the insert.
  void write(Transaction& transaction, Table& table, const std::string& key,
             std::shared_ptr<const Row> row);
  void note_change(Transaction& transaction, RowChange change);

  /// Takes `count` ids; never given back (C-DB-1, 3). The caller checks the column's range.
  std::uint64_t take_ids(Table& table, std::uint64_t count);
  /// An explicit id moves the counter (C-DB-4).
  void use_id(Table& table, std::uint64_t used);
  void set_next_id(Table& table, std::uint64_t next);

  // ---- redo ----
  /// Bytes appended since the last call, for the carrier to write.
  Bytes take_redo();
  std::int64_t redo_end() const { return redo_end_; }
  /// Whether no commit is under way: then snapshot() and the redo log say the same.
  bool is_quiet() const { return pending_.empty() && redo_.empty(); }
  void log(const RedoRecord& record);
  /// Applies a record read back. Definitions need a session: see RedoLog.
  void apply(const RedoCommit& commit);
  void apply(const RedoCounter& counter);
  void set_next_table(TableId next) { next_table_ = next.value(); }
  /// After the last record: states commits whose facts the crash may have swallowed, and sets
  /// counters.
  std::int64_t finish_recovery();
  CommitNumber last_commit() const { return visible_; }
  /// Everything committed, as records that rebuild it. Definitions carry their text in `sql`.
  std::vector<RedoRecord> snapshot() const;

 private:
  struct Pending {
    std::int64_t redo_end = 0;
    CommitNumber number;
    Transaction* transaction = nullptr;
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
  std::vector<RedoCommit> unstated_;          // while recovering
  std::vector<EngineFact> definition_facts_;  // stated once the definition is durable
};

}  // namespace logquake::database
