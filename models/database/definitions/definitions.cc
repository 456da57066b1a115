#include "models/database/definitions/definitions.h"

#include <algorithm>
#include <type_traits>

#include "models/database/definitions/account_statements.h"
#include "models/database/definitions/statement_events.h"
#include "models/database/definitions/table_alteration.h"
#include "models/database/definitions/table_renaming.h"
#include "models/database/queries/view_statements.h"
#include "models/database/rows/column_values.h"
#include "models/database/rows/foreign_keys.h"
#include "models/database/sql/table_definition.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

/// Whether a table of this name is to be made; not where there is one and the statement said IF NOT
/// EXISTS. Errors: 1049, 1050, 1100.
SqlResult<bool> is_to_be_made(StatementContext& session, const std::string& database,
                              const std::string& table, bool if_not_exists) {
  if (!session.engine.has_database(database)) return unknown_database(database);
  if (session.engine.find(database, table) != nullptr ||
      session.engine.find_view(database, table) != nullptr) {
    const SqlError exists =
        SqlError::of(SqlErrorCode::table_exists, format("Table '{}' already exists", table));
    if (!if_not_exists) return exists;
    session.note(exists);
    return false;
  }
  if (const auto locked = session.locked_tables.include(database, table); !locked)
    return locked.error();
  return true;
}

// Each gives the number of rows that its answer counts.

SqlResult<std::int64_t> apply(StatementContext& session, const CreateDatabase& create) {
  Engine& engine = session.engine;
  const auto status = engine.create_database(create.name, create.collation);
  if (status.ok()) return 1;
  if (create.if_not_exists) {
    session.note(status.error());
    return 0;
  }
  // A script that a database is made from may begin by making that database.
  const bool is_initial = session.view.connection_id == 0 && engine.tables_of(create.name).empty();
  if (!is_initial) return status.error();
  engine.set_collation(create.name, create.collation);
  return 1;
}

SqlResult<std::int64_t> apply(StatementContext& session, const AlterDatabase& alter) {
  const std::string& name = alter.name.empty() ? session.view.database : alter.name;
  if (!session.engine.has_database(name)) return unknown_database(name);
  session.engine.set_collation(name, alter.collation);
  return 1;
}

SqlResult<std::int64_t> apply(StatementContext& session, const DropDatabase& drop) {
  Engine& engine = session.engine;
  if (drop.if_exists && !engine.has_database(drop.name)) {
    session.warn("Note", SqlErrorCode::cannot_drop_database,
                 format("Can't drop database '{}'; database doesn't exist", drop.name));
    return 0;
  }
  for (const std::string& name : engine.tables_of(drop.name)) {
    Table* table = engine.find(drop.name, name);
    if (table == nullptr) continue;
    if (const auto claimed = session.claim_table(*table); !claimed) return claimed.error();
  }
  const auto tables = static_cast<std::int64_t>(engine.tables_of(drop.name).size()) +
                      std::ranges::count(engine.views(), drop.name,
                                         [](const View& view) { return view.schema.database; });
  if (auto status = engine.drop_database(drop.name); !status.ok()) return status.error();
  if (session.view.database == drop.name) session.view.database.clear();
  return tables;
}

SqlResult<std::int64_t> apply(StatementContext& session, const CreateTable& create) {
  const auto database = session.database_of(create.table);
  if (!database) return database.error();
  const auto is_needed =
      is_to_be_made(session, *database, create.table.table, create.if_not_exists);
  if (!is_needed) return is_needed.error();
  if (!*is_needed) return 0;
  CreateTable definition = create;
  if (definition.options.collation.empty())
    definition.options.collation = session.engine.collation_of(*database);
  std::vector<SqlError> notes;
  auto schema = schema_of(definition, *database, notes);
  if (!schema) return schema.error();
  if (auto status = check_conditions(session, *schema); !status.ok()) return status.error();
  if (auto status = check_references(session, *schema, nullptr); !status.ok())
    return status.error();
  for (const SqlError& each : notes) session.note(each);
  session.engine.create_table(std::move(*schema),
                              std::max<std::uint64_t>(create.options.auto_increment, 1));
  return 0;
}

SqlResult<std::int64_t> apply(StatementContext& session, const CreateTableLike& create) {
  const auto database = session.database_of(create.table);
  if (!database) return database.error();
  const auto source = session.open_table(create.like);
  if (!source) return source.error();
  session.begin_change();  // it may have waited
  const auto is_needed =
      is_to_be_made(session, *database, create.table.table, create.if_not_exists);
  if (!is_needed) return is_needed.error();
  if (!*is_needed) return 0;
  TableSchema schema = (*source)->schema();
  schema.database = *database;
  schema.name = create.table.table;
  schema.foreign_keys.clear();  // they are not copied
  session.engine.create_table(std::move(schema), 1);
  return 0;
}

/// Errors: 1451 where a table that stays refers to one that goes.
SqlStatus check_children(StatementContext& session, const std::vector<LockedTables::Name>& going) {
  if (!session.checks_foreign_keys || session.is_replaying) return {};
  for (const auto& [database, table] : going) {
    for (const auto& [id, key] : session.engine.references_to(database, table)) {
      const TableSchema& child = session.engine.find(id)->schema();
      const LockedTables::Name name{child.database, child.name};
      if (std::find(going.begin(), going.end(), name) != going.end()) continue;
      return SqlError::of(SqlErrorCode::parent_row_needed,
                          "Cannot delete or update a parent row: a foreign key constraint fails");
    }
  }
  return {};
}

SqlResult<std::int64_t> apply(StatementContext& session, const DropTable& drop) {
  Engine& engine = session.engine;
  std::vector<LockedTables::Name> names;
  for (const TableName& name : drop.tables) {
    const auto database = session.database_of(name);
    if (!database) return database.error();
    names.emplace_back(*database, name.table);
    Table* table = engine.find(*database, name.table);
    if (table == nullptr) continue;
    if (drop.only_sequences && !table->schema().is_sequence)
      return SqlError::of(SqlErrorCode::cannot_drop_as_sequence,
                          format("'{}' is not a SEQUENCE", table->schema().full_name()));
    if (const auto claimed = session.claim_table(*table); !claimed) return claimed.error();
  }
  if (auto status = check_children(session, names); !status.ok()) return status.error();
  std::string missing;
  for (const auto& [database, name] : names) {
    Table* table = engine.find(database, name);
    if (table != nullptr) {
      engine.drop_table(*table);
    } else if (engine.find_view(database, name) != nullptr && names.size() == 1 &&
               !drop.if_exists) {
      return SqlError::of(SqlErrorCode::is_a_view, format("'{}.{}' is a view", database, name));
    } else if (drop.if_exists || session.is_replaying) {
      session.warn("Note", SqlErrorCode::unknown_table,
                   format("Unknown table '{}.{}'", database, name));
    } else {
      missing += (missing.empty() ? "" : ",") + database + "." + name;
    }
  }
  if (!missing.empty())
    return SqlError::of(SqlErrorCode::unknown_table, format("Unknown table '{}'", missing));
  return 0;
}

SqlResult<std::int64_t> apply(StatementContext& session, const TruncateTable& truncate) {
  Engine& engine = session.engine;
  const auto table = session.claim_table(truncate.table);
  if (!table) return table.error();
  const TableSchema& schema = (*table)->schema();
  for (const auto& [id, key] : engine.references_to(schema.database, schema.name)) {
    const TableSchema& child = engine.find(id)->schema();
    const bool is_own = id == (*table)->id();
    if (!session.checks_foreign_keys || session.is_replaying || is_own) continue;
    return SqlError::of(
        SqlErrorCode::cannot_truncate_parent,
        format("Cannot truncate a table referenced in a foreign key constraint ({}.{}, {})",
               quoted_name(child.database), quoted_name(child.name), foreign_key_text(key, "")));
  }
  engine.truncate(**table);
  return 0;
}

SqlResult<std::int64_t> apply(StatementContext& session, const AlterTable& alter) {
  return alter_table(session, alter);
}

SqlResult<std::int64_t> no_rows(const SqlStatus& status) {
  if (!status.ok()) return status.error();
  return 0;
}
SqlResult<std::int64_t> apply(StatementContext& session, const CreateView& create) {
  return no_rows(create_view(session, create));
}
SqlResult<std::int64_t> apply(StatementContext& session, const DropView& drop) {
  return no_rows(drop_views(session, drop));
}
SqlResult<std::int64_t> apply(StatementContext& session, const RenameTables& rename) {
  return no_rows(rename_tables(session, rename));
}

template <class Accounts>
requires requires(StatementContext& session, const Accounts& accounts) {
  change_accounts(session, accounts);
}
SqlResult<std::int64_t> apply(StatementContext& session, const Accounts& accounts) {
  return no_rows(change_accounts(session, accounts));
}

template <class T>
constexpr bool defines = requires(StatementContext& session, const T& statement) {
  apply(session, statement);
};

/// ALTER TABLE IF EXISTS of a missing table succeeds, and is not logged.
bool tolerates_missing_table(const Statement& statement) {
  const auto* alter = std::get_if<AlterTable>(&statement);
  const auto* rename = std::get_if<RenameTables>(&statement);
  return (alter != nullptr && alter->if_exists) || (rename != nullptr && rename->if_exists);
}

/// Whether a definition that failed has changed something all the same.
bool is_partly_done(const Statement& statement, const SqlError& error) {
  return error.code == SqlErrorCode::unknown_table || error.code == SqlErrorCode::unknown_view ||
         std::holds_alternative<DropUser>(statement);
}

}  // namespace

SqlResult<ResultSet> define(StatementContext& session, const Statement& statement) {
  session.transaction.commit();  // even if what follows fails (C-DB-50, 52)
  if (auto status = session.transaction.may_write(); !status.ok()) return status.error();
  if (auto status = session.is_replaying ? SqlStatus() : session.begin_writing(); !status.ok()) {
    session.transaction.rollback("a global read lock");
    return status.error();
  }
  const std::string database = session.view.database;  // it may be dropped
  auto query = query_event_of(session, statement);
  session.begin_change();
  const auto rows = std::visit(
      [&session](const auto& kind) -> SqlResult<std::int64_t> {
        if constexpr (defines<std::decay_t<decltype(kind)>>) {
          return apply(session, kind);
        } else {
          return not_modelled("this definition");
        }
      },
      statement);
  const bool changed = rows.ok() || is_partly_done(statement, rows.error());
  if (changed && !session.is_replaying) {
    // CREATE TABLE IF NOT EXISTS of one that exists is not logged.
    const bool creates = std::holds_alternative<CreateTable>(statement) ||
                         std::holds_alternative<CreateTableLike>(statement);
    if (creates && session.first_table == session.engine.next_table()) query.reset();
    if (query && !rows && !std::holds_alternative<DropTable>(statement))
      std::get<QueryEvent>(query->body).error = static_cast<std::uint16_t>(rows.error().number());
    session.engine.log_definition({.database = database,
                                   .sql = session.sql,
                                   .statement_start = session.view.statement_start,
                                   .zone_offset_seconds = session.view.zone_offset_seconds,
                                   .next_table = session.first_table,
                                   .sql_mode = session.mode.text()},
                                  query, session.transaction.relay);
  }
  if (!rows && rows.error().code == SqlErrorCode::deadlock)
    session.transaction.rollback("deadlock");
  session.transaction.commit();
  if (rows.is(SqlErrorCode::table_missing) && tolerates_missing_table(statement)) {
    session.warn("Error", rows.error().code, rows.error().message);
    return ResultSet{};
  }
  if (!rows) return rows.error();
  return ResultSet{.affected_rows = *rows};
}

}  // namespace logquake::database
