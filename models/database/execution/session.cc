#include "models/database/execution/session.h"

#include <algorithm>

#include "models/database/definitions/definitions.h"
#include "models/database/definitions/statement_events.h"
#include "models/database/execution/binlog_commands.h"
#include "models/database/execution/change_statements.h"
#include "models/database/execution/information.h"
#include "models/database/execution/insert_statement.h"
#include "models/database/execution/joined_changes.h"
#include "models/database/execution/replica_commands.h"
#include "models/database/execution/session_functions.h"
#include "models/database/execution/table_from_query.h"
#include "models/database/execution/view_changes.h"
#include "models/database/queries/query.h"
#include "models/database/sql/parser.h"
#include "models/database/values/character_sets.h"
#include "models/database/values/conversion.h"
#include "models/database/values/time_zone.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"

namespace logquake::database {
namespace {

template <class... Kinds>
struct ForEachKind : Kinds... {
  using Kinds::operator()...;
};
template <class... Kinds>
ForEachKind(Kinds...) -> ForEachKind<Kinds...>;

SqlResult<ResultSet> as_sent(SqlResult<ResultSet> result) {
  for (std::size_t i = 0; result && i < result->columns.size(); ++i) {
    if (result->columns[i].type.kind != TypeKind::bit) continue;
    for (Row& row : result->rows) row[i] = sent_value(row[i], result->columns[i].type);
  }
  return result;
}

/// Of a statement that has neither rows nor counts.
SqlResult<ResultSet> answer(const SqlStatus& status) {
  if (!status.ok()) return status.error();
  return ResultSet{};
}

}  // namespace

Session::Session(Engine& engine, SessionSettings settings)
    : context_(engine, settings), variables_(context_) {
  if (!settings.collation.empty())
    variables_.set_names({std::string(character_set_of(settings.collation)), settings.collation});
  context_.view.call = [this](std::string_view name, std::span<const Value> arguments) {
    return call_session_function(context_, name, arguments);
  };
  context_.view.prepare = [this](const Select& select, const BindScope& outer) {
    return prepare_subquery(context_, select, outer);
  };
  context_.transaction.after_statement = [this](std::size_t first) { note_rows(context_, first); };
}

SqlResult<ResultSet> Session::execute(std::string_view sql, std::span<const Value> parameters) {
  auto statement = parsed_.parse(sql, parameters);
  const auto* show = statement ? std::get_if<Show>(&*statement) : nullptr;
  const bool keeps_warnings = show != nullptr && show->what == Show::What::warnings;
  if (!keeps_warnings) context_.warnings.clear();
  context_.sql = sql;
  context_.parameters = parameters;
  SessionView& view = context_.view;
  view.current_time = context_.engine.now();
  view.statement_start = variables_.fixed_time().value_or(view.current_time);
  // Other numbers for each statement, and the same ones whenever the run is repeated.
  Fingerprint seed;
  seed.fold(view.database);
  seed.fold(view.connection_id);
  seed.fold(++statements_);
  seed.fold(static_cast<std::uint64_t>(view.current_time.time_since_epoch().count()));
  context_.random = seed.value();
  const auto through = statement ? aim_at_table(context_, *statement) : statement.error();
  const auto* insertion = through ? std::get_if<Insert>(&*statement) : nullptr;
  const auto listed = insertion != nullptr ? std::ssize(insertion->rows) : 1;
  SqlResult<ResultSet> result = through ? run(*statement) : through.error();
  if (result) {
    result->is_of_update = std::holds_alternative<Update>(*statement);
    if (listed != 1 || std::holds_alternative<AlterTable>(*statement))
      result->records = listed > 1 ? listed : result->affected_rows;
  }
  if (!result && through && *through) result = seen_through(**through, result.error());
  context_.parameters = {};
  if (!result) {
    context_.warn("Error", result.error().code, result.error().message);
  } else if (!keeps_warnings) {
    result->warnings = static_cast<std::int64_t>(context_.warnings.size());
  }
  return result;
}

SqlResult<ResultSet> Session::describe(std::string_view sql) {
  const std::vector<Value> zeroes(count_parameters(sql), Value::integer(0));
  auto statement = parse_statement(sql, zeroes);
  if (!statement) return statement.error();
  auto* select = std::get_if<Select>(&*statement);
  if (select == nullptr) return ResultSet{};
  select->filter.limit = 0;
  select->filter.offset = 0;
  select->lock = SelectLock::none;
  const bool was_open = in_transaction();
  auto result = run(*statement);
  if (!was_open && in_transaction()) context_.transaction.rollback("only prepared");
  return result;
}

SqlResult<ResultSet> Session::run(Statement& statement) {
  using Answer = SqlResult<ResultSet>;
  SessionTransaction& transaction = context_.transaction;
  context_.budget = {};
  context_.is_changing =
      std::holds_alternative<Insert>(statement) || std::holds_alternative<Update>(statement) ||
      std::holds_alternative<Delete>(statement) || std::holds_alternative<CreateTable>(statement);
  const auto* insertion = std::get_if<Insert>(&statement);
  context_.may_update = insertion != nullptr ? !insertion->on_duplicate.empty()
                                             : std::holds_alternative<Update>(statement);
  context_.may_delete =
      insertion != nullptr ? insertion->replace : std::holds_alternative<Delete>(statement);
  const auto commit = [&]() -> Answer {
    transaction.commit();
    return ResultSet{};
  };
  return std::visit(
      ForEachKind{
          [&](Select& select) {
            const bool discards = select.discards_rows;
            auto result = as_sent(select_rows(context_, std::move(select)));
            if (result && discards) *result = {};
            return result;
          },
          [&](const CreateTable& create) {
            return create.select ? create_table_from_query(context_, create)
                                 : define(context_, statement);
          },
          [&](Insert& insert) {
            return as_sent(InsertStatement(context_, std::move(insert)).execute());
          },
          [&](Update& update) {
            return (update.from.empty() ? update_rows : update_joined_rows)(context_,
                                                                            std::move(update));
          },
          [&](Delete& remove) {
            return as_sent((remove.from.empty() ? delete_rows : delete_joined_rows)(
                context_, std::move(remove)));
          },
          [&](const Show& asked) { return show(context_, asked); },
          [&](const Use& use) { return answer(this->use(use)); },
          [&](const SetVariables& set) {
            const auto work = [&] {
              const auto status = variables_.set(set);
              if (status.ok() && set.names) variables_.set_names(*set.names);
              return answer(status);
            };
            const auto asks = [](const SetVariable& variable) {
              return has_subquery(variable.value);
            };
            return std::ranges::any_of(set.variables, asks) ? transaction.run(work) : work();
          },
          [&](const SetTransaction& set) { return answer(transaction.set(set)); },
          [&](const SetNames& names) -> Answer {
            variables_.set_names(names);
            return ResultSet{};
          },
          [&](const Begin& begin) -> Answer {
            transaction.commit();
            context_.locked_tables.release();
            transaction.begin(begin);
            return ResultSet{};
          },
          [&](const Commit&) { return commit(); },
          [&](const Rollback& rollback) -> Answer {
            if (!rollback.savepoint.empty())
              return answer(transaction.rollback_to(rollback.savepoint));
            transaction.rollback("asked for");
            return ResultSet{};
          },
          [&](const Savepoint& savepoint) -> Answer {
            note_savepoint(context_, savepoint.name);
            transaction.set_savepoint(savepoint.name);
            return ResultSet{};
          },
          [&](const ReleaseSavepoint& release) {
            return answer(transaction.release(release.name));
          },
          [&](const LockTables& lock) { return answer(lock_tables(lock)); },
          [&](const UnlockTables&) -> Answer {
            context_.locked_tables.release_everything();
            // Without LOCK TABLES it commits nothing (C-DB-52).
            if (!context_.locked_tables.are_any()) return ResultSet{};
            transaction.commit();
            context_.locked_tables.release();
            return ResultSet{};
          },
          [&](const LockEverything&) {
            transaction.commit();
            return answer(
                context_.locked_tables.lock_everything(transaction.definition_lock_timeout));
          },
          [&](BinlogCommand& command) { return run_binlog_command(context_, std::move(command)); },
          [&](const ReplicaCommand& command) {
            if (command.what != ReplicaCommand::What::status) transaction.commit();
            return run_replica_command(context_.engine, command);
          },
          [&](const Kill& kill) {
            return answer(context_.engine.kill(kill.connection, kill.only_query));
          },
          [&](const Nothing& nothing) { return nothing.commits ? commit() : Answer(ResultSet{}); },
          [&](const auto&) { return define(context_, statement); }},
      statement);
}

SqlStatus Session::use(const Use& use) {
  if (auto known = context_.knows_database(use.database); !known.ok()) return known;
  if (!context_.engine.has_database(use.database)) return unknown_database(use.database);
  context_.view.database = use.database;
  return {};
}

SqlResult<std::vector<LockedTables::Name>> Session::names_of(const std::vector<TableName>& tables) {
  std::vector<LockedTables::Name> names;
  for (const TableName& name : tables) {
    const auto database = context_.database_of(name);
    if (!database) return database.error();
    if (context_.engine.find(*database, name.table) == nullptr) {
      return SqlError::of(SqlErrorCode::table_missing,
                          format("Table '{}.{}' doesn't exist", *database, name.table));
    }
    names.emplace_back(*database, name.table);
  }
  return names;
}

SqlStatus Session::lock_tables(const LockTables& lock) {
  context_.transaction.commit();
  context_.locked_tables.release();
  auto to_write = names_of(lock.tables);
  if (!to_write) return to_write.error();
  auto to_read = names_of(lock.to_read);
  if (!to_read) return to_read.error();
  return context_.locked_tables.lock(std::move(*to_write), std::move(*to_read),
                                     context_.transaction.definition_lock_timeout);
}

SqlStatus Session::execute_as(std::string_view sql, const Origin& origin, bool ends_group) {
  auto statement = parse_statement(sql);
  if (!statement) return statement.error();
  SessionView& view = context_.view;
  view.database = origin.database;
  view.statement_start = view.current_time = origin.start;
  const EngineSettings& server = context_.engine.settings();
  context_.time_zone = origin.time_zone.empty() ? server.time_zone : origin.time_zone;
  view.zone_offset_seconds = context_.time_zone == server.time_zone
                                 ? server.zone_offset_seconds
                                 : zone_offset_of(context_.time_zone).value_or(0);
  context_.sql = std::string(sql);
  context_.mode = origin.mode;
  context_.checks_foreign_keys = origin.checks_foreign_keys;
  context_.transaction.relay.is_prelude = !ends_group;
  const auto result = run(*statement);
  context_.transaction.relay.is_prelude = false;
  return result ? SqlStatus() : SqlStatus(result.error());
}

SqlStatus Session::change(const TableName& name,
                          const std::function<SqlStatus(StatementContext&, Table&)>& work) {
  context_.is_changing = true;
  context_.budget = {};
  const auto result = context_.run_on(name, [&](Table& table) {
    const auto status = context_.intend(table, LockMode::exclusive);
    return answer(status.ok() ? work(context_, table) : status);
  });
  return result ? SqlStatus() : SqlStatus(result.error());
}

SqlStatus Session::replay(const RedoDefinition& definition) {
  auto statement = parse_statement(definition.sql);
  if (!statement) return statement.error();
  SessionView& view = context_.view;
  view.database = definition.database;
  view.statement_start = view.current_time = definition.statement_start;
  view.zone_offset_seconds = definition.zone_offset_seconds;
  context_.sql = definition.sql;
  if (const auto mode = SqlMode::parse(definition.sql_mode)) context_.mode = *mode;
  context_.is_replaying = true;
  const auto result = run(*statement);
  context_.is_replaying = false;
  const bool may_fail = std::holds_alternative<DropTable>(*statement) ||
                        std::holds_alternative<DropUser>(*statement) ||
                        std::holds_alternative<DropView>(*statement);
  if (!result && !may_fail) return result.error();
  return {};
}

SqlResult<std::vector<std::string>> Session::table_names(const std::string& database) {
  return database::table_names(context_, database);
}

std::vector<ColumnInfo> Session::column_infos(const std::string& database,
                                              std::string_view pattern) {
  return database::column_infos(context_.engine, database, pattern);
}

SqlResult<std::vector<std::string>> Session::primary_key(const std::string& database,
                                                         const std::string& table) {
  return database::primary_key(context_.engine, database, table);
}

std::vector<std::string> Session::database_names() const {
  return database::database_names(context_.engine);
}

}  // namespace logquake::database
