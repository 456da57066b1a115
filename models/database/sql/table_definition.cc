#include "models/database/sql/table_definition.h"

#include <algorithm>
#include <charconv>

#include "models/database/values/character_sets.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

SqlError auto_column_misused() {
  return SqlError::of(SqlErrorCode::wrong_auto_column,
                      "Incorrect table definition; there can be only one auto column and it must "
                      "be defined as a key");
}
SqlError badly_formed(const TableSchema& schema, std::string_view why) {
  return SqlError::of(SqlErrorCode::cannot_create_table,
                      format("Can't create table {}.{} ({})", quoted_name(schema.database),
                             quoted_name(schema.name), why));
}

SqlStatus check_column(const ColumnDefinition& definition) {
  const Column& column = definition.column;
  const SqlError invalid = SqlError::of(SqlErrorCode::invalid_default,
                                        format("Invalid default value for '{}'", column.name));
  const bool null_default = definition.has_default &&
                            column.default_value.kind == ColumnDefault::Kind::literal &&
                            column.default_value.value.is_null();
  if (null_default && !column.is_nullable) return invalid;
  if (!column.is_auto_increment) return {};
  if (definition.has_default) return invalid;
  if (is_integer(column.type.kind)) return {};
  return SqlError::of(SqlErrorCode::wrong_column_specifier,
                      format("Incorrect column specifier for column '{}'", column.name));
}

/// Keys as SHOW CREATE TABLE lists them: primary, unique without NULL, other unique, the rest.
int rank_of(const Index& index, const TableSchema& schema) {
  if (index.is_primary) return 0;
  if (index.is_fulltext) return 4;
  if (!index.is_unique) return 3;
  const bool nullable =
      std::any_of(index.columns.begin(), index.columns.end(),
                  [&schema](std::size_t column) { return schema.columns[column].is_nullable; });
  return nullable ? 2 : 1;
}

std::string free_name(const std::vector<Index>& indexes, const std::string& column) {
  std::string name = column;
  for (int number = 2;; ++number) {
    const bool taken = std::any_of(indexes.begin(), indexes.end(), [&name](const Index& index) {
      return same_name(index.name, name);
    });
    if (!taken) return name;
    name = format("{}_{}", column, number);
  }
}

std::int64_t bytes_of_letter(const Column& column, const TableSchema& schema) {
  const std::string_view character_set =
      character_set_of(column.collation.empty() ? schema.collation : column.collation);
  return bytes_per_character(character_set);
}

/// How much of a column the key takes. `length` is 0 for all of it.
SqlStatus settle_length(const Column& column, const TableSchema& schema, const Index& index,
                        std::uint64_t& length, std::vector<SqlError>& notes) {
  constexpr std::int64_t most_bytes = 3'072;
  const ColumnType& type = column.type;
  const bool is_string = (is_text(type.kind) && !is_listed(type.kind)) || is_binary(type.kind);
  const bool is_too_much =
      length > 0 && !is_large(type.kind) &&
      length > static_cast<std::uint64_t>(std::max<std::int64_t>(type.length, 0));
  if (length > 0 && (!is_string || is_too_much)) {
    return SqlError::of(SqlErrorCode::wrong_sub_key,
                        "Incorrect prefix key; the used key part isn't a string, the used length "
                        "is longer than the key part, or the storage engine doesn't support unique "
                        "prefix keys");
  }
  const bool is_whole =
      length > 0 && !is_large(type.kind) && length == static_cast<std::uint64_t>(type.length);
  if (is_whole) length = 0;
  if (!is_string || index.is_fulltext) return {};
  if (index.is_primary && is_large(type.kind) && length == 0) {
    return SqlError::of(
        SqlErrorCode::blob_key_without_length,
        format("BLOB/TEXT column '{}' used in key specification without a key length",
               column.name));
  }
  const std::int64_t width = is_binary(type.kind) ? 1 : bytes_of_letter(column, schema);
  const std::int64_t letters = length > 0 ? static_cast<std::int64_t>(length) : type.length;
  if (letters * width <= most_bytes) return {};
  const SqlError too_long =
      SqlError::of(SqlErrorCode::key_too_long,
                   format("Specified key was too long; max key length is {} bytes", most_bytes));
  if (index.is_primary) return too_long;
  if (index.is_unique) return {};  // kept by a hash, which has no such limit
  length = static_cast<std::uint64_t>(most_bytes / width);
  notes.push_back(too_long);
  return {};
}

SqlStatus add_key(TableSchema& schema, const KeyDefinition& key, std::vector<SqlError>& notes) {
  Index index{.name = key.name,
              .is_unique = key.is_unique,
              .is_primary = key.is_primary,
              .is_fulltext = key.is_fulltext,
              .method = key.method,
              .comment = key.comment};
  for (std::size_t i = 0; i < key.columns.size(); ++i) {
    const std::string& name = key.columns[i];
    const auto column = schema.find_column(name);
    if (!column) {
      return SqlError::of(SqlErrorCode::key_column_missing,
                          format("Key column '{}' doesn't exist in table", name));
    }
    if (std::count(index.columns.begin(), index.columns.end(), *column) > 0)
      return duplicate_column(name);
    std::uint64_t length = key.lengths.empty() ? 0 : key.lengths[i];
    auto status = settle_length(schema.columns[*column], schema, index, length, notes);
    if (!status.ok()) return status;
    index.columns.push_back(*column);
    index.lengths.push_back(length);
    if (key.is_primary) schema.columns[*column].is_nullable = false;
  }
  const bool takes_all = std::all_of(index.lengths.begin(), index.lengths.end(),
                                     [](std::uint64_t length) { return length == 0; });
  if (takes_all) index.lengths.clear();
  if (key.is_primary && std::any_of(schema.indexes.begin(), schema.indexes.end(),
                                    [](const Index& i) { return i.is_primary; })) {
    return SqlError::of(SqlErrorCode::multiple_primary_keys, "Multiple primary key defined");
  }
  if (index.name.empty()) {
    index.name = free_name(schema.indexes, schema.columns[index.columns.front()].name);
  } else if (free_name(schema.indexes, index.name) != index.name) {
    const SqlError duplicate = SqlError::of(SqlErrorCode::duplicate_key_name,
                                            format("Duplicate key name '{}'", index.name));
    if (!key.if_not_exists) return duplicate;
    notes.push_back(duplicate);
    return {};
  }
  schema.indexes.push_back(std::move(index));
  return {};
}

/// "users_ibfk_3" after users_ibfk_2.
std::string next_name(const TableSchema& schema) {
  const std::string prefix = schema.name + "_ibfk_";
  int last = 0;
  for (const ForeignKey& key : schema.foreign_keys) {
    if (!key.name.starts_with(prefix)) continue;
    int number = 0;
    const char* begin = key.name.data() + prefix.size();
    std::from_chars(begin, key.name.data() + key.name.size(), number);
    last = std::max(last, number);
  }
  return prefix + std::to_string(last + 1);
}

SqlStatus add_foreign_key(TableSchema& schema, ForeignKey key, std::vector<SqlError>& notes) {
  if (key.columns.size() != key.parent_columns.size()) {
    return SqlError::of(
        SqlErrorCode::wrong_foreign_key,
        format("Incorrect foreign key definition for '{}': Key reference and table reference don't "
               "match",
               key.name.empty() ? "foreign key without name" : key.name));
  }
  std::vector<std::size_t> columns;
  for (const std::string& name : key.columns) {
    const auto column = schema.find_column(name);
    if (!column) {
      return SqlError::of(SqlErrorCode::key_column_missing,
                          format("Key column '{}' doesn't exist in table", name));
    }
    const bool clears = key.on_delete == ForeignKey::Action::set_null ||
                        key.on_update == ForeignKey::Action::set_null;
    if (clears && !schema.columns[*column].is_nullable) {
      return badly_formed(schema, "errno: 150 \"Foreign key constraint is incorrectly formed\"");
    }
    columns.push_back(*column);
  }
  if (key.parent_database.empty()) key.parent_database = schema.database;
  const bool has_key =
      std::any_of(schema.indexes.begin(), schema.indexes.end(), [&columns](const Index& index) {
        return index.columns.size() >= columns.size() && !index.is_fulltext &&
               std::equal(columns.begin(), columns.end(), index.columns.begin());
      });
  if (!has_key) {
    // The server adds a key over the columns, under the constraint's name.
    const KeyDefinition own{.name = key.name.empty() ? "" : free_name(schema.indexes, key.name),
                            .columns = key.columns};
    if (auto status = add_key(schema, own, notes); !status.ok()) return status;
  }
  if (key.name.empty()) key.name = next_name(schema);
  const auto same = [&key](const ForeignKey& other) { return same_name(other.name, key.name); };
  if (std::any_of(schema.foreign_keys.begin(), schema.foreign_keys.end(), same))
    return badly_formed(schema, "errno: 121 \"Duplicate key on write or update\"");
  schema.foreign_keys.push_back(std::move(key));
  return {};
}

SqlStatus add_constraint(TableSchema& schema, const Constraint& constraint,
                         std::vector<SqlError>& notes) {
  if (const auto* key = std::get_if<KeyDefinition>(&constraint))
    return add_key(schema, *key, notes);
  if (const auto* key = std::get_if<ForeignKey>(&constraint))
    return add_foreign_key(schema, *key, notes);
  Check check = std::get<Check>(constraint);
  const auto is_taken = [&schema](const std::string& name) {
    return std::any_of(schema.checks.begin(), schema.checks.end(),
                       [&name](const Check& other) { return same_name(other.name, name); });
  };
  for (int number = 1; check.name.empty(); ++number) {
    const std::string name = format("CONSTRAINT_{}", number);
    if (!is_taken(name)) check.name = name;
  }
  if (is_taken(check.name)) {
    return SqlError::of(SqlErrorCode{1826},
                        format("Duplicate CHECK constraint name '{}'", check.name));
  }
  schema.checks.push_back(std::move(check));
  return {};
}

void settle_collation(Column& column, const TableSchema& schema) {
  // The attribute BINARY means the binary collation of the table's character set.
  if (column.type.is_case_sensitive && column.collation.empty())
    column.collation = format("{}_bin", character_set_of(schema.collation));
  if (column.collation == schema.collation || column.type.is_uuid) column.collation.clear();
  column.type.is_case_sensitive =
      is_text(column.type.kind) && !column.type.is_uuid &&
      (column.collation.empty() ? schema.collation : column.collation).ends_with("_bin");
}

SqlStatus check_auto_increment(const TableSchema& schema) {
  std::int64_t auto_columns = 0;
  for (std::size_t i = 0; i < schema.columns.size(); ++i) {
    if (!schema.columns[i].is_auto_increment) continue;
    ++auto_columns;
    const bool leads_a_key =
        std::any_of(schema.indexes.begin(), schema.indexes.end(),
                    [i](const Index& index) { return index.columns.front() == i; });
    if (!leads_a_key) return auto_column_misused();
  }
  if (auto_columns > 1) return auto_column_misused();
  return {};
}

}  // namespace

SqlError duplicate_column(const std::string& name) {
  return SqlError::of(SqlErrorCode::duplicate_column_name,
                      format("Duplicate column name '{}'", name));
}

SqlResult<TableSchema> schema_of(const CreateTable& create, const std::string& database,
                                 std::vector<SqlError>& notes) {
  TableSchema schema{.database = database,
                     .name = create.table.table,
                     .collation = create.options.collation,
                     .comment = create.options.comment.value_or(""),
                     .row_format = create.options.row_format,
                     .is_sequence = create.options.is_sequence};
  if (create.columns.empty())
    return SqlError::of(SqlErrorCode::no_columns, "A table must have at least 1 column");
  for (const ColumnDefinition& definition : create.columns) {
    if (schema.find_column(definition.column.name)) return duplicate_column(definition.column.name);
    if (auto status = check_column(definition); !status.ok()) return status.error();
    Column& column = schema.columns.emplace_back(definition.column);
    if (column.is_auto_increment) column.is_nullable = false;
    settle_collation(column, schema);
  }
  // Each with its place in the statement.
  std::vector<std::pair<std::size_t, Constraint>> constraints;
  for (std::size_t i = 0; i < create.columns.size(); ++i) {
    const ColumnDefinition& definition = create.columns[i];
    const std::string& name = definition.column.name;
    if (definition.is_primary) {
      constraints.emplace_back(
          i, KeyDefinition{
                 .name = "PRIMARY", .columns = {name}, .is_unique = true, .is_primary = true});
    }
    if (definition.is_unique)
      constraints.emplace_back(i, KeyDefinition{.columns = {name}, .is_unique = true});
    if (definition.references) constraints.emplace_back(i, *definition.references);
  }
  for (std::size_t i = 0; i < create.constraints.size(); ++i)
    constraints.emplace_back(create.columns.size() + i, create.constraints[i]);
  // Foreign keys come last: they use the keys that are there.
  std::stable_partition(constraints.begin(), constraints.end(), [](const auto& constraint) {
    return std::holds_alternative<KeyDefinition>(constraint.second);
  });
  using Rank = std::pair<int, std::size_t>;
  std::vector<std::size_t> places;  // of the indexes
  for (const auto& [place, constraint] : constraints) {
    if (auto status = add_constraint(schema, constraint, notes); !status.ok())
      return status.error();
    places.resize(schema.indexes.size(), place);
  }
  std::vector<std::pair<Rank, Index>> ranked;
  for (std::size_t i = 0; i < places.size(); ++i) {
    const int rank = rank_of(schema.indexes[i], schema);
    ranked.emplace_back(Rank(rank, places[i]), std::move(schema.indexes[i]));
  }
  std::stable_sort(ranked.begin(), ranked.end(),
                   [](const auto& a, const auto& b) { return a.first < b.first; });
  std::transform(ranked.begin(), ranked.end(), schema.indexes.begin(),
                 [](auto& each) { return std::move(each.second); });
  std::sort(schema.foreign_keys.begin(), schema.foreign_keys.end(),
            [](const ForeignKey& a, const ForeignKey& b) { return a.name < b.name; });
  if (auto status = check_auto_increment(schema); !status.ok()) return status.error();
  return schema;
}

CreateTable definition_of(const TableSchema& schema) {
  CreateTable create{.table = {.database = schema.database, .table = schema.name}};
  create.options = {.collation = schema.collation,
                    .comment = schema.comment,
                    .row_format = schema.row_format,
                    .is_sequence = schema.is_sequence};
  for (const Column& column : schema.columns) {
    create.columns.push_back(
        {.column = column, .has_default = column.default_value.kind != ColumnDefault::Kind::none});
  }
  for (const Index& index : schema.indexes) {
    KeyDefinition key{.name = index.name,
                      .lengths = index.lengths,
                      .is_unique = index.is_unique,
                      .is_primary = index.is_primary,
                      .is_fulltext = index.is_fulltext,
                      .method = index.method,
                      .comment = index.comment};
    for (const std::size_t column : index.columns)
      key.columns.push_back(schema.columns[column].name);
    create.constraints.emplace_back(std::move(key));
  }
  for (const ForeignKey& key : schema.foreign_keys) create.constraints.emplace_back(key);
  for (const Check& check : schema.checks) create.constraints.emplace_back(check);
  return create;
}

}  // namespace logquake::database
