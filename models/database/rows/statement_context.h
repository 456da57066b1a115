// What a statement may ask of its session.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "models/database/rows/locked_tables.h"
#include "models/database/rows/named_locks.h"
#include "models/database/rows/session_transaction.h"
#include "models/database/rows/sql_mode.h"
#include "models/database/sql/expression.h"
#include "models/database/sql/statement.h"
#include "models/database/sql/statement_budget.h"
#include "models/database/storage/engine.h"
#include "models/database/wire/result_set.h"

namespace logquake::database {

struct SessionSettings {
  std::uint32_t connection = 1;
  std::string user = "root@localhost";
  std::string database;
  std::string collation{};  // of the connection; empty: the default
};

/// The engine, the transaction, and what the session is set to. Every statement works through it.
struct StatementContext {
  StatementContext(Engine& where, SessionSettings settings);
  StatementContext(const StatementContext&) = delete;
  StatementContext& operator=(const StatementContext&) = delete;

  Engine& engine;
  LockedTables locked_tables;
  SessionTransaction transaction;
  SessionView view{};  // what expressions may ask
  std::string sql{};   // of the running statement
  std::span<const Value> parameters{};
  std::uint64_t random = 0;   // what RAND() and UUID() go on from
  TableId first_table{};      // that the running definition makes, if it makes any
  bool is_replaying = false;  // a definition of the redo log
  bool is_changing = false;   // the running statement changes rows: what it reads, it locks
  bool may_update = false;    // and how, by its kind
  bool may_delete = false;
  int open_queries = 0;  // that are being bound
  SqlMode mode = SqlMode::default_mode();
  std::string time_zone{};
  bool is_logged = true;            // sql_log_bin
  bool checks_foreign_keys = true;  // foreign_key_checks
  bool checks_constraints = true;   // check_constraint_checks
  /// Of the last statement other than SHOW WARNINGS.
  std::vector<SqlWarning> warnings{};
  NamedLocks named_locks;
  StatementBudget budget{};
  /// Whether an expression may block now: nothing is iterating over a table.
  bool may_block = false;
  std::map<std::string, Value> user_variables{};  // by "@name", in lower case

  void warn(std::string_view level, SqlErrorCode code, std::string message);
  /// Tells of an error that changed nothing because the statement said IF [NOT] EXISTS.
  void note(const SqlError& error) { warn("Note", error.code, error.message); }

  /// Errors: 1235 for the databases that every real server has and this one has not.
  SqlStatus knows_database(std::string_view name) const;
  /// The name's database, or the session's. Errors: 1046 without either; those of knows_database().
  SqlResult<std::string> database_of(const TableName& name) const;
  /// The table, which nobody defines anew until the transaction ends (C-DB-35). Errors: 1146, 1100.
  SqlResult<Table*> open_table(const TableName& name);
  /// Before a statement changes anything: waits for a global read lock. Errors: 1205; 1223 for the
  /// session's own.
  SqlStatus begin_writing();
  /// Before rows of an open table are locked so. A writer waits behind a definition that waits,
  /// even if it has read the table before. Errors: 1205, 1213.
  SqlStatus intend(const Table& table, LockMode lock_mode);
  /// The table, once nobody else uses it. Errors: 1146, 1100.
  SqlResult<Table*> claim_table(const TableName& name);
  /// The same for a table that is there; null where it went meanwhile.
  SqlResult<Table*> claim_table(Table& table);
  /// From here on the running definition changes the engine without a wait: its replay begins with
  /// the same number for a new table, and draws what it draws.
  void begin_change();

  /// Does one statement's work on a table: see SessionTransaction::run().
  SqlResult<ResultSet> run_on(const TableName& name,
                              const std::function<SqlResult<ResultSet>(Table&)>& work);

  /// Where a statement's names are looked up.
  BindScope scope(const Table* table, std::string_view alias = {}) const;
  EvaluationContext evaluation(const Row* row = nullptr) const {
    return {.session = &view, .row = row};
  }
};

}  // namespace logquake::database
