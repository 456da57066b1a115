#include "app/init/row_changes.h"

#include <algorithm>
#include <set>

#include "harness/document/patterns.h"
#include "models/database/execution/session.h"
#include "scenarios/database/workloads/sql_workload.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::init {
namespace {

using database::Column;
using database::quoted_name;
using database::TableSchema;
using database::TypeKind;

bool is_unique_column(const TableSchema& table, const Column& column) {
  return std::ranges::any_of(table.indexes, [&](const auto& index) {
    return index.is_unique &&
           std::ranges::count(index.columns, *table.find_column(column.name)) > 0;
  });
}

/// The newest parent row's value, for a column of a foreign key; otherwise empty.
std::string parent_value(const TableSchema& table, const Column& column) {
  for (const auto& key : table.foreign_keys) {
    for (std::size_t at = 0; at < key.columns.size(); ++at) {
      if (!database::same_name(key.columns[at], column.name)) continue;
      if (key.parent == table.name) return "NULL";
      return format("(SELECT MAX({}) FROM {}.{})", quoted_name(key.parent_columns[at]),
                    quoted_name(key.parent_database), quoted_name(key.parent));
    }
  }
  return {};
}

std::string sample_value(const TableSchema& table, const Column& column) {
  const auto& type = column.type;
  if (auto value = parent_value(table, column); !value.empty()) return value;
  if (type.is_uuid) return "CONCAT('00000000-0000-1000-8000-', LPAD({n}, 12, '0'))";
  if (is_listed(type.kind)) return database::quoted_text(type.members.front());
  if (type.kind == TypeKind::year) return "2024";
  if (is_temporal(type.kind))
    return type.kind == TypeKind::time   ? "'12:00:00'"
           : type.kind == TypeKind::date ? "CURDATE()"
                                         : "NOW()";
  if (config::has_match(column.check + " " + column.name, "(?i)json|payload"))
    return R"('{"n": {n}}')";
  // An outbox makes a topic of each value.
  if (config::has_match(column.name, "(?i)^(aggregate|event)?_?type$|topic") &&
      is_text(type.kind) && type.length >= 5 && !is_unique_column(table, column))
    return "'order'";
  if (is_text(type.kind) || is_binary(type.kind))
    return type.length >= 6 ? "'v{n}'" : format("RIGHT('{{n}}', {})", type.length);
  if (!is_unique_column(table, column))
    return type.kind == TypeKind::decimal && type.length == type.scale ? "0" : "1";
  // Above the ids of sample data.
  return type.kind == TypeKind::integer || type.kind == TypeKind::bigint ? "1000000 + {n}"
         : type.kind == TypeKind::tinyint                                ? "{n}"
                                                                         : "10000 + {n}";
}

void add_inserts(database::Engine& engine, const TableSchema& table, const std::string& database,
                 std::set<std::string>& visited, std::vector<std::string>& statements) {
  if (!visited.insert(table.full_name()).second) return;
  for (const auto& key : table.foreign_keys) {
    if (const auto* parent = engine.find(key.parent_database, key.parent))
      add_inserts(engine, parent->schema(), database, visited, statements);
  }
  std::vector<std::string> names;
  std::vector<std::string> values;
  for (const auto& column : table.columns) {
    const bool has_default = column.default_value.kind != database::ColumnDefault::Kind::none &&
                             default_text(column) != "NULL";
    if (column.is_auto_increment || column.is_generated() ||
        (has_default && !is_unique_column(table, column) && parent_value(table, column).empty()))
      continue;
    names.push_back(quoted_name(column.name));
    values.push_back(sample_value(table, column));
  }
  statements.push_back(format("INSERT INTO {}{} ({}) VALUES ({})",
                              table.database == database ? "" : quoted_name(table.database) + ".",
                              quoted_name(table.name), joined(names), joined(values)));
}

/// Empty if three rounds work. They are rolled back.
std::string error_of(database::Engine& engine, const std::string& database,
                     const std::vector<std::string>& statements) {
  database::Session session(engine, {.connection = 1, .database = database});
  (void)session.execute("BEGIN");
  std::string error;
  for (int round = 3; round <= 5; ++round) {
    for (const auto& statement : statements) {
      if (const auto done = session.execute(statement_of(statement, round)); !done && error.empty())
        error = to_string(done.error());
    }
  }
  (void)session.execute("ROLLBACK");
  return error;
}

}  // namespace

std::unique_ptr<database::Engine> empty_engine() {
  database::EngineCarrier carrier;
  carrier.now = [] { return WallTime(std::chrono::seconds(1'700'000'000)); };
  return std::make_unique<database::Engine>(database::EngineSettings{}, std::move(carrier));
}

Result<std::vector<std::string>> row_changes(database::Engine& engine, const std::string& database,
                                             const std::string& table, WantedChanges wanted) {
  const auto schema = engine.find(database, table)->schema();
  std::set<std::string> visited;
  std::vector<std::string> statements;
  add_inserts(engine, schema, database, visited, statements);
  if (const auto error = error_of(engine, database, statements); !error.empty())
    return Error{ErrorCode::invalid_argument, error};
  if (schema.primary_key() == nullptr) return statements;
  const auto add_change = [&](const std::string& change, int old_rows) {
    statements.push_back(
        format("{} ORDER BY {} {}", change,
               quoted_name(schema.columns[schema.primary_key()->columns.front()].name),
               wanted.of_old_rows ? format("LIMIT {}", old_rows) : "DESC LIMIT 1"));
    if (!error_of(engine, database, statements).empty()) statements.pop_back();
  };
  for (const auto& column : schema.columns) {
    const auto value = sample_value(schema, column);
    if (!wanted.updates || is_unique_column(schema, column) || (value != "'v{n}'" && value != "1"))
      continue;
    add_change(format("UPDATE {} SET {} = {}", quoted_name(table), quoted_name(column.name),
                      value == "1" ? "2" : "'w{n}'"),
               2);  // one of them outlives the DELETE
    break;
  }
  const bool is_parent = std::ranges::any_of(engine.tables_of(database), [&](const auto& other) {
    return std::ranges::count(engine.find(database, other)->schema().foreign_keys, table,
                              &database::ForeignKey::parent) > 0;
  });
  if (wanted.deletes && !is_parent)
    add_change(format("DELETE FROM {} WHERE {{n}} % 5 = 0", quoted_name(table)), 1);
  return statements;
}

}  // namespace logquake::scenario::init
