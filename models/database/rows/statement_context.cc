#include "models/database/rows/statement_context.h"

#include "sim/base/format.h"
#include "sim/base/hash.h"
#include "sim/base/hot.h"

namespace logquake::database {
namespace {

SqlError no_table(const Engine& engine, const std::string& database, const std::string& table) {
  if (engine.find_view(database, table) != nullptr) return not_modelled("this statement on a view");
  return SqlError::of(SqlErrorCode::table_missing,
                      format("Table '{}.{}' doesn't exist", database, table));
}

}  // namespace

StatementContext::StatementContext(Engine& where, SessionSettings settings)
    : engine(where),
      locked_tables(where, settings.connection),
      transaction(where, settings.connection),
      named_locks(where, settings.connection) {
  time_zone = where.settings().time_zone;
  view.zone_offset_seconds = where.settings().zone_offset_seconds;
  if (const auto& text = where.settings().sql_mode) mode = SqlMode::parse(*text).value();
  view.database = std::move(settings.database);
  view.user = std::move(settings.user);
  view.connection_id = settings.connection;
  view.budget = &budget;
  view.warn = [this](const SqlWarning& warning) {
    constexpr std::size_t most_counted = 65'535;  // by the client protocol
    if (warnings.size() < most_counted &&
        (warning.code != SqlErrorCode::division_by_zero || mode.reports_division_by_zero()))
      warnings.push_back(warning);
  };
  view.random = [this] { return mix64(random += 0x9e3779b97f4a7c15ULL); };
}

void StatementContext::warn(std::string_view level, SqlErrorCode code, std::string message) {
  warnings.push_back({.level = level, .code = code, .message = std::move(message)});
}

SqlStatus StatementContext::knows_database(std::string_view name) const {
  for (const std::string_view own : {"information_schema", "mysql", "performance_schema", "sys"}) {
    if (same_name(name, own) && !engine.has_database(std::string(name)))
      return not_modelled(format("the database {}", own));
  }
  return {};
}

LOGQUAKE_HOT SqlResult<std::string> StatementContext::database_of(const TableName& name) const {
  const std::string& database = name.database.empty() ? view.database : name.database;
  if (database.empty())
    return SqlError::of(SqlErrorCode::no_database_selected, "No database selected");
  if (auto known = knows_database(database); !known.ok()) return known.error();
  return database;
}

SqlResult<Table*> StatementContext::open_table(const TableName& name) {
  const auto database = database_of(name);
  if (!database) return database.error();
  const auto is_locked = locked_tables.include(*database, name.table);
  if (!is_locked) return is_locked.error();
  const LockKind kind = is_changing && open_queries == 0 ? LockKind::writing : LockKind::record;
  while (true) {
    Table* table = engine.find(*database, name.table);
    if (table == nullptr) return no_table(engine, *database, name.table);
    if (*is_locked) return table;
    const TableId id = table->id();
    bool waited = false;
    const LockName definition{.table = id, .index = LockName::definition, .key = {}};
    if (auto status =
            engine.lock(transaction.current(), definition, LockMode::shared, waited, kind);
        !status.ok()) {
      return status.error();
    }
    if (!waited || engine.find(*database, name.table) == engine.find(id)) {
      if (Table* still = engine.find(id)) return still;
    }
  }
}

SqlStatus StatementContext::begin_writing() {
  if (engine.replication().settings.is_read_only && !view.user.starts_with("root@")) {
    return SqlError::of(SqlErrorCode::server_is_read_only,
                        "The MariaDB server is running with the --read-only option so it cannot "
                        "execute this statement");
  }
  if (locked_tables.has_everything()) {
    return SqlError::of(SqlErrorCode::has_read_lock,
                        "Can't execute the query because you have a conflicting read lock");
  }
  bool waited = false;
  return engine.lock(transaction.current(), all_writes(), LockMode::shared, waited,
                     LockKind::writing);
}

SqlStatus StatementContext::intend(const Table& table, LockMode lock_mode) {
  engine.intend(transaction.current(), table.id(), lock_mode);
  if (lock_mode == LockMode::shared) return {};
  if (auto status = begin_writing(); !status.ok()) return status;
  if (locked_tables.are_any())
    return locked_tables.may_write({table.schema().database, table.schema().name});
  bool waited = false;
  const LockName definition{.table = table.id(), .index = LockName::definition, .key = {}};
  return engine.lock(transaction.current(), definition, LockMode::shared, waited,
                     LockKind::writing);
}

SqlResult<Table*> StatementContext::claim_table(const TableName& name) {
  const auto database = database_of(name);
  if (!database) return database.error();
  // The lock is on the name: while this waits, an ALTER TABLE may replace the table.
  while (Table* table = engine.find(*database, name.table)) {
    auto claimed = claim_table(*table);
    if (!claimed || *claimed != nullptr) return claimed;
  }
  return no_table(engine, *database, name.table);
}

SqlResult<Table*> StatementContext::claim_table(Table& table) {
  if (is_replaying) return &table;
  const auto is_locked = locked_tables.include(table.schema().database, table.schema().name);
  if (!is_locked) return is_locked.error();
  if (auto status = locked_tables.may_write({table.schema().database, table.schema().name});
      !status.ok())
    return status.error();
  if (*is_locked) return &table;
  const TableId id = table.id();
  bool waited = false;
  const LockName definition{.table = id, .index = LockName::definition, .key = {}};
  if (auto status = engine.lock(transaction.current(), definition, LockMode::exclusive, waited);
      !status.ok())
    return status.error();
  if (waited) begin_change();  // others may have made tables meanwhile
  return engine.find(id);
}

void StatementContext::begin_change() {
  first_table = engine.next_table();
  // ALTER TABLE may fill a column with UUID().
  random = mix64(static_cast<std::uint64_t>(first_table.value()) ^
                 static_cast<std::uint64_t>(view.statement_start.time_since_epoch().count()));
}

SqlResult<ResultSet> StatementContext::run_on(
    const TableName& name, const std::function<SqlResult<ResultSet>(Table&)>& work) {
  return transaction.run([&]() -> SqlResult<ResultSet> {
    const auto table = open_table(name);
    if (!table) return table.error();
    return work(**table);
  });
}

BindScope StatementContext::scope(const Table* table, std::string_view alias) const {
  return {
      .schema = table == nullptr ? nullptr : &table->schema(), .alias = alias, .session = &view};
}

}  // namespace logquake::database
