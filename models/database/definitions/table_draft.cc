#include "models/database/definitions/table_draft.h"

#include <algorithm>

#include "models/database/sql/table_definition.h"
#include "models/database/values/conversion.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

using Change = TableChange::Kind;

SqlError cannot_drop(std::string_view what, const std::string& name) {
  return SqlError::of(SqlErrorCode::cannot_drop,
                      format("Can't DROP {} {}; check that it exists", what, quoted_name(name)));
}
SqlError needed_key(const std::string& name) {
  return SqlError::of(SqlErrorCode::index_needed,
                      format("Cannot drop index '{}': needed in a foreign key constraint", name));
}

bool has(const std::vector<std::string>& columns, const std::string& name) {
  return std::any_of(columns.begin(), columns.end(),
                     [&name](const std::string& column) { return same_name(column, name); });
}

/// Whether the key begins with these columns.
bool serves(const KeyDefinition& key, const std::vector<std::string>& columns) {
  return key.columns.size() >= columns.size() &&
         std::equal(columns.begin(), columns.end(), key.columns.begin(), same_name);
}

void leave_key(KeyDefinition& key, const std::string& column) {
  for (std::size_t i = key.columns.size(); i-- > 0;) {
    if (!same_name(key.columns[i], column)) continue;
    key.columns.erase(key.columns.begin() + static_cast<std::ptrdiff_t>(i));
    if (!key.lengths.empty())
      key.lengths.erase(key.lengths.begin() + static_cast<std::ptrdiff_t>(i));
  }
}

SqlStatus set_default(ColumnDefinition& column, const ColumnDefinition& given) {
  ColumnDefault value = given.column.default_value;
  if (value.kind == ColumnDefault::Kind::literal) {
    auto stored = stored_value(value.value, column.column, {});
    if (!stored) {
      return SqlError::of(SqlErrorCode::invalid_default,
                          format("Invalid default value for '{}'", column.column.name));
    }
    value.value = std::move(*stored);
  }
  column.has_default = given.has_default;
  column.column.default_value = std::move(value);
  return {};
}

}  // namespace

TableDraft::TableDraft(const TableSchema& schema)
    : create_(definition_of(schema)), table_(schema.name) {
  for (std::size_t i = 0; i < schema.columns.size(); ++i) sources_.emplace_back(i);
}

SqlStatus TableDraft::apply(const TableChange& change) {
  switch (change.kind) {
    case Change::add_column:
      if (place_of(change.column.column.name)) return duplicate_column(change.column.column.name);
      return put(change, change.column, std::nullopt);
    case Change::change_column:
    case Change::rename_column:
    case Change::set_default:
      return change_column(change);
    case Change::drop_column:
      return drop_column(change.name);
    case Change::add_constraint:
      create_.constraints.push_back(change.constraint);
      return {};
    case Change::drop_key:
      return drop_key(change.name);
    case Change::rename_key:
      for (Constraint& constraint : create_.constraints) {
        auto* key = std::get_if<KeyDefinition>(&constraint);
        if (key == nullptr || key->is_primary || !same_name(key->name, change.name)) continue;
        key->name = std::get<KeyDefinition>(change.constraint).name;
        return {};
      }
      return SqlError::of(SqlErrorCode::unknown_key,
                          format("Key '{}' doesn't exist in table '{}'", change.name, table_));
    case Change::drop_foreign_key:
      if (drop_named<ForeignKey>(change.name)) return {};
      return cannot_drop("FOREIGN KEY", change.name);
    case Change::drop_constraint:
      if (drop_named<Check>(change.name) || drop_named<ForeignKey>(change.name) ||
          drop_named<KeyDefinition>(change.name))
        return {};
      return cannot_drop("CONSTRAINT", change.name);
  }
  return {};
}

void TableDraft::apply(const TableOptions& options) {
  TableOptions& own = create_.options;
  if (!options.collation.empty() && options.collation != own.collation) {
    for (ColumnDefinition& definition : create_.columns) {
      Column& column = definition.column;
      if (is_text(column.type.kind) && column.collation.empty()) column.collation = own.collation;
    }
    own.collation = options.collation;
  }
  if (options.comment) own.comment = options.comment;
  if (!options.row_format.empty()) own.row_format = options.row_format;
}

std::optional<std::size_t> TableDraft::place_of(const std::string& name) const {
  for (std::size_t i = 0; i < create_.columns.size(); ++i) {
    if (same_name(create_.columns[i].column.name, name)) return i;
  }
  return std::nullopt;
}

SqlError TableDraft::unknown_column(const std::string& name) const {
  return SqlError::of(SqlErrorCode::unknown_column,
                      format("Unknown column '{}' in '{}'", name, table_));
}

SqlStatus TableDraft::put(const TableChange& change, ColumnDefinition column,
                          std::optional<std::size_t> source) {
  std::size_t place = change.is_first ? 0 : create_.columns.size();
  if (!change.after.empty()) {
    const auto before = place_of(change.after);
    if (!before) return unknown_column(change.after);
    place = *before + 1;
  }
  const auto offset = static_cast<std::ptrdiff_t>(place);
  create_.columns.insert(create_.columns.begin() + offset, std::move(column));
  sources_.insert(sources_.begin() + offset, source);
  return {};
}

SqlStatus TableDraft::change_column(const TableChange& change) {
  const auto place = place_of(change.name);
  if (!place) return unknown_column(change.name);
  ColumnDefinition& old = create_.columns[*place];
  const std::string& new_name = change.column.column.name;
  const auto same = place_of(new_name);
  if (same && *same != *place) return duplicate_column(new_name);
  if (change.kind == Change::set_default) return set_default(old, change.column);
  const bool follows_itself = same_name(change.after, change.name);
  if (!change.after.empty() && (follows_itself || !place_of(change.after)))
    return unknown_column(change.after);
  rename_in_keys(change.name, new_name);
  if (change.kind == Change::rename_column) {
    old.column.name = new_name;
    return {};
  }
  if (!change.is_first && change.after.empty()) {
    old = change.column;
    return {};
  }
  const auto source = sources_[*place];
  const auto offset = static_cast<std::ptrdiff_t>(*place);
  create_.columns.erase(create_.columns.begin() + offset);
  sources_.erase(sources_.begin() + offset);
  return put(change, change.column, source);
}

void TableDraft::rename_in_keys(const std::string& from, const std::string& to) {
  const auto rename = [&](std::vector<std::string>& columns) {
    for (std::string& column : columns) {
      if (same_name(column, from)) column = to;
    }
  };
  for (Constraint& constraint : create_.constraints) {
    if (auto* key = std::get_if<KeyDefinition>(&constraint)) rename(key->columns);
    if (auto* key = std::get_if<ForeignKey>(&constraint)) rename(key->columns);
  }
}

SqlStatus TableDraft::drop_column(const std::string& name) {
  const auto place = place_of(name);
  if (!place) return cannot_drop("COLUMN", name);
  if (create_.columns.size() == 1) {
    return SqlError::of(SqlErrorCode::no_columns_left,
                        "You can't delete all columns with ALTER TABLE; use DROP TABLE instead");
  }
  for (const Constraint& constraint : create_.constraints) {
    const auto* foreign = std::get_if<ForeignKey>(&constraint);
    if (foreign == nullptr || !has(foreign->columns, name)) continue;
    const KeyDefinition* key = key_over(foreign->columns);
    return needed_key(key == nullptr ? foreign->columns.front() : key->name);
  }
  // It leaves its keys; a unique key over others too would change its meaning, and is in the way.
  for (Constraint& constraint : create_.constraints) {
    auto* key = std::get_if<KeyDefinition>(&constraint);
    if (key != nullptr && !(key->is_unique && key->columns.size() > 1)) leave_key(*key, name);
  }
  std::erase_if(create_.constraints, [](const Constraint& constraint) {
    const auto* key = std::get_if<KeyDefinition>(&constraint);
    return key != nullptr && key->columns.empty();
  });
  create_.columns.erase(create_.columns.begin() + static_cast<std::ptrdiff_t>(*place));
  sources_.erase(sources_.begin() + static_cast<std::ptrdiff_t>(*place));
  return {};
}

const KeyDefinition* TableDraft::key_over(const std::vector<std::string>& columns) const {
  for (const Constraint& constraint : create_.constraints) {
    const auto* key = std::get_if<KeyDefinition>(&constraint);
    if (key != nullptr && serves(*key, columns)) return key;
  }
  return nullptr;
}

SqlStatus TableDraft::drop_key(const std::string& name) {
  if (!drop_named<KeyDefinition>(name)) return cannot_drop("INDEX", name);
  for (const Constraint& constraint : create_.constraints) {
    const auto* key = std::get_if<ForeignKey>(&constraint);
    if (key != nullptr && key_over(key->columns) == nullptr) return needed_key(name);
  }
  return {};
}

}  // namespace logquake::database
