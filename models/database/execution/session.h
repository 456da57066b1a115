// One client's session: executes its statements against the engine.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "models/database/execution/session_variables.h"
#include "models/database/rows/statement_context.h"
#include "models/database/sql/statement.h"
#include "models/database/sql/statement_cache.h"
#include "models/database/storage/engine.h"
#include "models/database/wire/result_set.h"

namespace logquake::database {

/// Blocking where the engine's carrier blocks. Must be closed (or destroyed) before the engine: an
/// open transaction is rolled back. Source: C-DB-20 to 35, 40 to 42, 50, 55 to 57, 80 to 88.
class Session {
 public:
  Session(Engine& engine, SessionSettings settings);

  /// Executes one statement; each `?` takes the next of `parameters`.
  SqlResult<ResultSet> execute(std::string_view sql, std::span<const Value> parameters = {});

  /// The columns that the statement will answer with; none but for a SELECT. Errors: of its syntax,
  /// and of what a SELECT names.
  SqlResult<ResultSet> describe(std::string_view sql);
  /// Replays a definition of the redo log.
  SqlStatus replay(const RedoDefinition& definition);

  // What a binary log is applied with.
  /// How the session was set in which a statement first ran.
  struct Origin {
    std::string database;
    WallTime start;
    std::string time_zone;  // empty: it did not matter
    SqlMode mode;
    bool checks_foreign_keys = true;
  };
  /// What does not end its group only prepares for what does.
  SqlStatus execute_as(std::string_view sql, const Origin& origin, bool ends_group = true);
  /// What follows is this group, which a replica has from its primary; lent until the next.
  void relay(Relay relay) {
    context_.is_logged = false;
    context_.transaction.relay = relay;
  }
  /// Changes rows of a table, as one statement.
  SqlStatus change(const TableName& name,
                   const std::function<SqlStatus(StatementContext&, Table&)>& work);

  // What drivers ask without SQL (C-DB-89).
  SqlResult<std::vector<std::string>> table_names(const std::string& database);
  std::vector<ColumnInfo> column_infos(const std::string& database, std::string_view pattern);
  SqlResult<std::vector<std::string>> primary_key(const std::string& database,
                                                  const std::string& table);
  std::vector<std::string> database_names() const;

  const std::string& database() const { return context_.view.database; }
  /// See SessionTransaction::injected_error.
  void inject_errors(std::function<std::optional<SqlError>()> source) {
    context_.transaction.injected_error = std::move(source);
  }
  bool in_transaction() const { return context_.transaction.is_open(); }
  bool autocommits() const { return context_.transaction.autocommits(); }
  bool has_changes() const { return context_.transaction.has_changes(); }
  /// After how long a silence the server hangs up, if the session has set wait_timeout.
  std::optional<Duration> idle_timeout() const { return variables_.idle_timeout(); }
  /// Rolls an open transaction back (the connection is gone: C-DB-37).
  void close(std::string_view why) { context_.transaction.rollback(why); }

 private:
  SqlResult<ResultSet> run(Statement& statement);
  SqlStatus use(const Use& use);
  SqlStatus lock_tables(const LockTables& lock);
  SqlResult<std::vector<LockedTables::Name>> names_of(const std::vector<TableName>& tables);

  StatementContext context_;
  SessionVariables variables_;
  StatementCache parsed_;
  std::uint64_t statements_ = 0;
};

}  // namespace logquake::database
