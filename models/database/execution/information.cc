#include "models/database/execution/information.h"

#include <algorithm>
#include <utility>

#include "models/database/execution/replica_status.h"
#include "models/database/queries/column_facts.h"
#include "models/database/queries/information_schema.h"
#include "models/database/rows/row_reader.h"
#include "models/database/sql/system_variables.h"
#include "models/database/sql/text_functions.h"
#include "models/database/values/character_sets.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

using What = Show::What;

ResultColumn text_column(std::string label) {
  return {.label = std::move(label),
          .name = {},
          .table = {},
          .database = {},
          .type = {.kind = TypeKind::varchar, .length = 64},
          .is_nullable = false};
}

bool is_wanted(const Show& show, std::string_view name) {
  return !show.has_like || matches_like(name, show.like);
}

Value shown_default(const Column& column) {
  if (column.is_generated()) return {};
  const ColumnDefault& value = column.default_value;
  const bool is_text_kept = is_large(column.type.kind) && !value.value.is_null();
  if (value.kind == ColumnDefault::Kind::current_timestamp ||
      value.kind == ColumnDefault::Kind::expression || is_text_kept ||
      (column.type.kind == TypeKind::bit && !value.value.is_null()))
    return Value(default_text(column));
  return value.value.is_null() ? Value::null() : Value(to_string(value.value));
}

SqlResult<ResultSet> show_tables(const StatementContext& session, const Show& show) {
  const std::string& asked = show.table.database;
  const std::string& database = asked.empty() ? session.view.database : asked;
  auto names = table_names(session, database);
  if (!names) return names.error();
  const bool full = show.what == What::full_tables;
  ResultSet result;
  const std::string filter = show.has_like ? format(" ({})", show.like) : "";
  result.columns = {text_column(format("Tables_in_{}{}", database, filter))};
  if (full) result.columns.push_back(text_column("Table_type"));
  for (const View& view : session.engine.views()) {
    if (view.schema.database == database) names->push_back(view.schema.name);
  }
  std::ranges::sort(*names);
  for (std::string& name : *names) {
    if (!is_wanted(show, name)) continue;
    const Table* table = session.engine.find(database, name);
    Row row{Value(std::move(name))};
    if (full)
      row.push_back(Value::text(table == nullptr              ? "VIEW"
                                : table->schema().is_sequence ? "SEQUENCE"
                                                              : "BASE TABLE"));
    result.rows.push_back(std::move(row));
  }
  return result;
}

ResultSet show_columns(const TableSchema& schema, const Show& show) {
  ResultSet result;
  for (const auto* label : {"Field", "Type", "Null", "Key", "Default", "Extra"})
    result.columns.push_back(text_column(label));
  result.columns[4].is_nullable = true;
  for (std::size_t i = 0; i < schema.columns.size(); ++i) {
    const Column& column = schema.columns[i];
    if (!is_wanted(show, column.name)) continue;
    result.rows.push_back({Value(column.name), Value(to_string(column.type)),
                           Value::text(column.is_nullable ? "YES" : "NO"),
                           Value::text(key_mark(schema, i)), shown_default(column),
                           Value(extra_text(column))});
    if (show.what != What::full_columns) continue;
    Row& row = result.rows.back();
    const auto& collation = column.collation.empty() ? schema.collation : column.collation;
    row.insert(row.begin() + 2, is_text(column.type.kind) ? Value(collation) : Value());
    row.insert(row.end(), {Value::text("select,insert,update,references"), Value(column.comment)});
  }
  if (show.what != What::full_columns) return result;
  result.columns.insert(result.columns.begin() + 2, text_column("Collation"))->is_nullable = true;
  result.columns.insert(result.columns.end(), {text_column("Privileges"), text_column("Comment")});
  return result;
}

ResultSet show_create_table(const Table& table, const std::string& character_set) {
  ResultSet result;
  result.columns = {text_column("Table"), text_column("Create Table")};
  result.rows.push_back({Value(table.schema().name),
                         Value(create_text(table.schema(), table.next_id(), character_set))});
  return result;
}

ResultSet show_databases(const Engine& engine, const Show& show) {
  ResultSet result;
  result.columns = {text_column("Database")};
  for (const std::string& name : database_names(engine)) {
    if (is_wanted(show, name)) result.rows.push_back({Value(name)});
  }
  return result;
}

SqlResult<ResultSet> show_create_database(const Engine& engine, const std::string& database) {
  if (!engine.has_database(database)) return unknown_database(database);
  const std::string collation = engine.collation_of(database);
  ResultSet result;
  result.columns = {text_column("Database"), text_column("Create Database")};
  result.rows.push_back(
      {Value(database),
       Value(format("CREATE DATABASE {} /*!40100 DEFAULT CHARACTER SET {} COLLATE {} */",
                    quoted_name(database), character_set_of(collation), collation))});
  return result;
}

SqlResult<ResultSet> show_variables(const SessionView& session, const Show& show) {
  if (show.has_like && is_private_variable(show.like) && !session.variable(show.like))
    return not_modelled("the variable " + show.like);
  ResultSet result;
  result.columns = {text_column("Variable_name"), text_column("Value")};
  for_each_system_variable([&](const SystemVariable& known) {
    if (!is_wanted(show, known.name)) return;
    std::string text = to_string(*session.variable(known.name));
    if (known.kind == SystemVariable::Kind::on_or_off) text = text == "0" ? "OFF" : "ON";
    result.rows.push_back({Value::text(known.name), Value(std::move(text))});
  });
  return result;
}

SqlResult<ResultSet> show_counters(const Engine& engine, const Show& show) {
  ResultSet result = replication_counters(engine.replication());
  std::erase_if(result.rows, [&show](const Row& row) {
    return show.has_like &&
           !matches_like(lower_case(to_string(row.front())), lower_case(show.like));
  });
  if (result.rows.empty()) return not_modelled("SHOW STATUS of other things than replication");
  return result;
}

ResultSet show_warnings(const std::vector<SqlWarning>& warnings) {
  constexpr std::size_t most_kept = 64;  // max_error_count
  ResultSet result;
  result.columns = {text_column("Level"), text_column("Code"), text_column("Message")};
  result.columns[1].type = {.kind = TypeKind::integer, .is_unsigned = true, .length = 4};
  for (const SqlWarning& warning : warnings) {
    if (result.rows.size() == most_kept) break;
    result.rows.push_back({Value::text(warning.level),
                           Value::integer(static_cast<std::int64_t>(warning.code)),
                           Value(warning.message)});
  }
  return result;
}

SqlResult<ResultSet> show_table_status(const StatementContext& session, const Show& show) {
  const std::string& database =
      show.table.database.empty() ? session.view.database : show.table.database;
  if (const auto names = table_names(session, database); !names) return names.error();
  ResultSet result = table_status(session.engine, database);
  std::erase_if(result.rows,
                [&show](const Row& row) { return !is_wanted(show, to_string(row.front())); });
  return result;
}

/// Who may log in may do everything, from everywhere.
ResultSet show_grants(const SessionView& session) {
  const auto user = session.user.substr(0, session.user.rfind('@'));
  ResultSet result;
  result.columns = {text_column(format("Grants for {}@%", user))};
  result.rows.push_back({Value(
      format("GRANT ALL PRIVILEGES ON *.* TO {}@`%` WITH GRANT OPTION", quoted_name(user)))});
  return result;
}

SqlResult<ResultSet> unfiltered(StatementContext& session, const Show& show) {
  switch (show.what) {
    case What::tables:
    case What::full_tables:
      return show_tables(session, show);
    case What::indexes:
      return session.run_on(show.table, [](const Table& table) -> SqlResult<ResultSet> {
        return show_indexes(table);
      });
    case What::table_status:
      return show_table_status(session, show);
    case What::grants:
      return show_grants(session.view);
    case What::columns:
    case What::full_columns:
      if (const View* view = session.engine.find_view(
              show.table.database.empty() ? session.view.database : show.table.database,
              show.table.table))
        return show_columns(view->schema, show);
      return session.run_on(show.table, [&show](const Table& table) -> SqlResult<ResultSet> {
        return show_columns(table.schema(), show);
      });
    case What::create_table:
      return session.run_on(show.table, [&session](const Table& table) -> SqlResult<ResultSet> {
        return show_create_table(table, session.engine.settings().character_set);
      });
    case What::databases:
      return show_databases(session.engine, show);
    case What::create_database:
      return show_create_database(session.engine, show.table.database);
    case What::variables:
      return show_variables(session.view, show);
    case What::status:
      return show_counters(session.engine, show);
    case What::warnings:
      return show_warnings(session.warnings);
  }
  return ResultSet{};
}

/// Whether a view of the real information_schema may be meant by that name or pattern.
bool may_name_system_view(std::string_view pattern) {
  constexpr std::string_view views =
      " all_plugins applicable_roles character_sets check_constraints client_statistics "
      "collations collation_character_set_applicability columns column_privileges enabled_roles "
      "engines events files geometry_columns global_status global_variables index_statistics "
      "key_caches key_column_usage keywords optimizer_trace parameters partitions plugins "
      "processlist profiling referential_constraints routines schemata schema_privileges "
      "session_status session_variables spatial_ref_sys sql_functions statistics "
      "system_variables tables tablespaces table_constraints table_privileges table_statistics "
      "triggers user_privileges user_statistics user_variables views ";
  auto name = lower_case(pattern);
  std::erase(name, '\\');
  return name.find('%') != std::string::npos || name.starts_with("innodb_") ||
         name.starts_with("thread_pool_") ||
         views.find(format(" {} ", name)) != std::string_view::npos;
}

/// Debezium asks every database for its base tables. information_schema has only system views.
bool selects_no_system_view(StatementContext& session, const Show& show) {
  if (show.what != What::full_tables || !same_name(show.table.database, "information_schema") ||
      show.where.empty() || has_subquery(show.where))
    return false;
  TableSchema shape;
  shape.columns.push_back({"Table_type", text_column("Table_type").type});
  RowFilter filter{.where = show.where};
  if (!bind_filter(filter, {&shape, {}, &session.view}).ok()) return false;
  const auto is_selected = matches(session, filter, Row{Value::text("SYSTEM VIEW")});
  return is_selected.ok() && !*is_selected;
}

}  // namespace

SqlResult<ResultSet> show(StatementContext& session, const Show& show) {
  if (selects_no_system_view(session, show)) {
    ResultSet none;
    none.columns = {text_column("Tables_in_information_schema"), text_column("Table_type")};
    return none;
  }
  // MySQL's JDBC driver looks for a table in every database unless it is given one.
  if (same_name(show.table.database, "information_schema")) {
    const bool is_list = show.what == What::tables || show.what == What::full_tables;
    if (is_list && show.has_like && !may_name_system_view(show.like)) {
      ResultSet none;
      none.columns = {text_column(format("Tables_in_information_schema ({})", show.like))};
      if (show.what == What::full_tables) none.columns.push_back(text_column("Table_type"));
      return none;
    }
    if (!show.table.table.empty() && !may_name_system_view(show.table.table))
      return SqlError::of(SqlErrorCode::unknown_table_in,
                          format("Unknown table '{}' in information_schema", show.table.table));
  }
  auto result = unfiltered(session, show);
  if (!result || show.where.empty()) return result;
  if (has_subquery(show.where)) return not_modelled("subqueries in SHOW");
  TableSchema shape;
  for (const ResultColumn& column : result->columns)
    shape.columns.push_back({column.label, column.type});
  RowFilter filter{.where = show.where};
  if (auto status = bind_filter(filter, {&shape, {}, &session.view}); !status.ok())
    return status.error();
  for (Row& row : std::exchange(result->rows, {})) {
    const auto is_wanted = matches(session, filter, row);
    if (!is_wanted) return is_wanted.error();
    if (*is_wanted) result->rows.push_back(std::move(row));
  }
  return result;
}

std::vector<std::string> database_names(const Engine& engine) {
  std::vector<std::string> names = engine.databases();
  names.emplace_back("information_schema");
  std::sort(names.begin(), names.end());
  return names;
}

SqlResult<std::vector<std::string>> table_names(const StatementContext& session,
                                                const std::string& database) {
  if (database.empty())
    return SqlError::of(SqlErrorCode::no_database_selected, "No database selected");
  if (auto known = session.knows_database(database); !known.ok()) return known.error();
  if (!session.engine.has_database(database)) return unknown_database(database);
  return session.engine.tables_of(database);
}

std::vector<ColumnInfo> column_infos(Engine& engine, const std::string& database,
                                     std::string_view pattern) {
  std::vector<ColumnInfo> infos;
  for (const TableSchema* each : schemas_of(engine, database)) {
    const TableSchema& schema = *each;
    const std::string& name = schema.name;
    if (!matches_like(name, pattern)) continue;
    const Index* primary = schema.primary_key();
    for (std::size_t i = 0; i < schema.columns.size(); ++i) {
      const Column& column = schema.columns[i];
      const bool in_primary =
          primary != nullptr && std::count(primary->columns.begin(), primary->columns.end(), i) > 0;
      infos.push_back({.database = database,
                       .table = name,
                       .name = column.name,
                       .type = column.type,
                       .is_nullable = column.is_nullable && !in_primary,
                       .is_auto_increment = column.is_auto_increment,
                       .is_primary_key = in_primary,
                       .has_default = column.default_value.kind != ColumnDefault::Kind::none,
                       .default_text = default_text(column),
                       .position = static_cast<int>(i) + 1,
                       .is_of_view = engine.find_view(database, name) != nullptr});
    }
  }
  return infos;
}

SqlResult<std::vector<std::string>> primary_key(Engine& engine, const std::string& database,
                                                const std::string& table) {
  const Table* found = engine.find(database, table);
  if (engine.find_view(database, table) != nullptr) return std::vector<std::string>();
  if (found == nullptr) {
    return SqlError::of(SqlErrorCode::table_missing,
                        format("Table '{}.{}' doesn't exist", database, table));
  }
  std::vector<std::string> columns;
  if (const Index* primary = found->schema().primary_key()) {
    for (const std::size_t column : primary->columns)
      columns.push_back(found->schema().columns[column].name);
  }
  return columns;
}

}  // namespace logquake::database
