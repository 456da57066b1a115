#include "models/database/rows/foreign_keys.h"

#include <algorithm>

#include "models/database/values/key.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

using Action = ForeignKey::Action;

/// The values of these columns; nothing where one is NULL: then nothing is referred to.
std::optional<Row> values_of(const TableSchema& schema, const Row& row,
                             const std::vector<std::string>& columns) {
  Row values;
  for (const std::string& column : columns) {
    const auto index = schema.find_column(column);
    if (!index || row[*index].is_null()) return std::nullopt;
    values.push_back(row[*index]);
  }
  return values;
}

std::string key_over(const TableSchema& schema, const std::vector<std::string>& columns,
                     const Row& values) {
  std::string key;
  for (std::size_t i = 0; i < columns.size(); ++i)
    append_key(key, values[i], schema.columns[*schema.find_column(columns[i])].type);
  return key;
}

bool is_primary_key(const TableSchema& schema, const std::vector<std::string>& columns) {
  const Index* primary = schema.primary_key();
  return primary != nullptr && primary->lengths.empty() &&
         std::equal(columns.begin(), columns.end(), primary->columns.begin(),
                    primary->columns.end(), [&schema](const std::string& name, std::size_t index) {
                      return same_name(schema.columns[index].name, name);
                    });
}

bool same_kind(const ColumnType& a, const ColumnType& b) {
  const bool both_texts = is_text(a.kind) && is_text(b.kind);
  return both_texts || (a.kind == b.kind && a.is_unsigned == b.is_unsigned);
}

/// Whether the parent's columns lead a key and are of the child's types.
bool fits_parent(const ForeignKey& key, const TableSchema& child, const TableSchema& parent) {
  std::vector<std::size_t> columns;
  for (std::size_t i = 0; i < key.columns.size(); ++i) {
    const auto own = child.find_column(key.columns[i]);
    const auto found = parent.find_column(key.parent_columns[i]);
    if (!own || !found || !same_kind(child.columns[*own].type, parent.columns[*found].type))
      return false;
    columns.push_back(*found);
  }
  return std::any_of(parent.indexes.begin(), parent.indexes.end(), [&columns](const Index& index) {
    return index.columns.size() >= columns.size() && !index.is_fulltext && index.lengths.empty() &&
           std::equal(columns.begin(), columns.end(), index.columns.begin());
  });
}

/// What is asked for where the parent's row is changed, or deleted: `after` is null.
Action action_of(const ForeignKey& key, const Row* after) {
  return after == nullptr ? key.on_delete : key.on_update;
}

SqlError child_error(SqlErrorCode code, std::string_view action, const TableSchema& child,
                     const ForeignKey& key) {
  return SqlError::of(code, format("Cannot {}: a foreign key constraint fails ({}.{}, {})", action,
                                   quoted_name(child.database), quoted_name(child.name),
                                   foreign_key_text(key, child.database)));
}

/// Locks the rows of a table whose columns have these values, and gives their keys.
SqlResult<std::vector<std::string>> lock_matches(StatementContext& session,
                                                 const std::string& database,
                                                 const std::string& name,
                                                 const std::vector<std::string>& columns,
                                                 const Row& values, LockMode mode) {
  std::vector<std::string> matches;
  Table* table = session.engine.find(database, name);
  if (table == nullptr) return matches;
  const std::string wanted = key_over(table->schema(), columns, values);
  const auto is_match = [&](const std::shared_ptr<const Row>& stored) {
    if (!stored) return false;
    const auto found = values_of(table->schema(), table->widened(*stored), columns);
    return found && key_over(table->schema(), columns, *found) == wanted;
  };
  std::vector<std::string> candidates;
  if (is_primary_key(table->schema(), columns)) {
    candidates.push_back(wanted);
  } else {
    for (const auto& [key, record] : table->records()) {
      const bool maybe = std::any_of(record.versions.begin(), record.versions.end(),
                                     [&](const Version& version) { return is_match(version.row); });
      if (maybe) candidates.push_back(key);
    }
  }
  for (const std::string& key : candidates) {
    if (table->find(key) == nullptr) continue;
    bool waited = false;
    const LockName row_lock{.table = table->id(), .index = 0, .key = key};
    if (auto status = session.engine.lock(session.transaction.current(), row_lock, mode, waited);
        !status.ok())
      return status.error();
    table = session.engine.find(database, name);  // another may stand there after the wait
    if (table == nullptr) return std::vector<std::string>();
    const Record* record = table->find(key);
    if (record != nullptr && is_match(record->newest())) matches.push_back(key);
  }
  return matches;
}

}  // namespace

SqlStatus check_references(const StatementContext& session, const TableSchema& schema,
                           const TableSchema* before) {
  if (!session.checks_foreign_keys || session.is_replaying) return {};
  for (const ForeignKey& key : schema.foreign_keys) {
    const bool is_old =
        before != nullptr &&
        std::any_of(before->foreign_keys.begin(), before->foreign_keys.end(),
                    [&key](const ForeignKey& other) { return other.name == key.name; });
    if (is_old) continue;
    const bool is_own = key.parent_database == schema.database && key.parent == schema.name;
    const Table* parent = session.engine.find(key.parent_database, key.parent);
    const bool fits = is_own ? fits_parent(key, schema, schema)
                             : parent != nullptr && fits_parent(key, schema, parent->schema());
    if (fits) continue;
    return SqlError::of(
        SqlErrorCode::cannot_create_table,
        format("Can't create table {}.{} (errno: 150 \"Foreign key constraint is incorrectly "
               "formed\")",
               quoted_name(schema.database), quoted_name(schema.name)));
  }
  return {};
}

SqlStatus find_parents(StatementContext& session, const TableSchema& schema, const Row& row,
                       const Row* before) {
  if (!session.checks_foreign_keys) return {};
  for (const ForeignKey& key : schema.foreign_keys) {
    const auto values = values_of(schema, row, key.columns);
    if (!values || (before != nullptr && values_of(schema, *before, key.columns) == values))
      continue;
    const bool is_own = key.parent_database == schema.database && key.parent == schema.name;
    if (is_own && values_of(schema, row, key.parent_columns) == values) continue;
    const auto parents = lock_matches(session, key.parent_database, key.parent, key.parent_columns,
                                      *values, LockMode::shared);
    if (!parents) return parents.error();
    if (parents->empty())
      return child_error(SqlErrorCode::no_parent_row, "add or update a child row", schema, key);
  }
  return {};
}

SqlResult<std::vector<std::string>> find_followers(StatementContext& session,
                                                   const TableSchema& child, const ForeignKey& key,
                                                   const TableSchema& parent, const Row& before,
                                                   const Row* after, bool may_follow) {
  const auto values = values_of(parent, before, key.parent_columns);
  if (!values || (after != nullptr && values_of(parent, *after, key.parent_columns) == values))
    return std::vector<std::string>();
  const bool is_own = child.database == parent.database && child.name == parent.name;
  const Action action = action_of(key, after);
  const bool refuses = action == Action::restrict || action == Action::no_action ||
                       (is_own && after != nullptr) || !may_follow;
  auto children = lock_matches(session, child.database, child.name, key.columns, *values,
                               refuses ? LockMode::shared : LockMode::exclusive);
  if (!children || !refuses || children->empty()) return children;
  return child_error(SqlErrorCode::parent_row_needed, "delete or update a parent row", child, key);
}

std::optional<Row> followed(const TableSchema& child, Row row, const ForeignKey& key,
                            const TableSchema& parent, const Row* after) {
  const bool cascades = action_of(key, after) == Action::cascade;
  if (cascades && after == nullptr) return std::nullopt;
  for (std::size_t i = 0; i < key.columns.size(); ++i) {
    row[*child.find_column(key.columns[i])] =
        cascades ? (*after)[*parent.find_column(key.parent_columns[i])] : Value::null();
  }
  return row;
}

}  // namespace logquake::database
