#include "models/database/values/schema.h"

#include <algorithm>

#include "models/database/values/character_sets.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/same_text.h"

namespace logquake::database {
namespace {

std::string column_text(const Column& column) {
  std::string text = quoted_name(column.name) + " " + to_string(column.type);
  if (!column.collation.empty()) {
    text += format(" CHARACTER SET {} COLLATE {}", character_set_of(column.collation),
                   column.collation);
  }
  if (!column.is_nullable) {
    text += " NOT NULL";
  } else if (column.type.kind == TypeKind::timestamp) {
    text += " NULL";
  }
  if (column.is_auto_increment) {
    text += " AUTO_INCREMENT";
  } else if (column.is_generated()) {
    text += format(" GENERATED ALWAYS AS ({}) {}", column.default_value.text,
                   column.generation == Column::Generation::stored ? "STORED" : "VIRTUAL");
  } else if (column.default_value.kind != ColumnDefault::Kind::none) {
    text += " DEFAULT " + default_text(column);
  } else if (column.is_nullable) {
    text += " DEFAULT NULL";
  }
  if (column.on_update_current_timestamp) {
    text += format(" ON UPDATE current_timestamp({})",
                   column.type.scale > 0 ? std::to_string(column.type.scale) : "");
  }
  if (!column.comment.empty()) text += " COMMENT " + quoted_text(column.comment);
  if (!column.check.empty()) text += format(" CHECK ({})", column.check);
  return text;
}

std::string index_text(const TableSchema& schema, const Index& index) {
  std::string columns;
  for (std::size_t i = 0; i < index.columns.size(); ++i) {
    columns += (i == 0 ? "" : ",") + quoted_name(schema.columns[index.columns[i]].name);
    if (!index.lengths.empty() && index.lengths[i] > 0) columns += format("({})", index.lengths[i]);
  }
  std::string options = index.method.empty() ? std::string() : " USING " + index.method;
  if (!index.comment.empty()) options += " COMMENT " + quoted_text(index.comment);
  if (index.is_primary) return format("PRIMARY KEY ({}){}", columns, options);
  const std::string_view kind = index.is_fulltext ? "FULLTEXT " : index.is_unique ? "UNIQUE " : "";
  return format("{}KEY {} ({}){}", kind, quoted_name(index.name), columns, options);
}

std::string names_in_brackets(const std::vector<std::string>& names) {
  std::string text;
  for (const std::string& name : names) text += (text.empty() ? "" : ", ") + quoted_name(name);
  return "(" + text + ")";
}

std::string_view words_of(ForeignKey::Action action) {
  switch (action) {
    case ForeignKey::Action::restrict:
      return {};
    case ForeignKey::Action::no_action:
      return "NO ACTION";
    case ForeignKey::Action::cascade:
      return "CASCADE";
    case ForeignKey::Action::set_null:
      return "SET NULL";
  }
  return {};
}

}  // namespace

bool same_name(std::string_view a, std::string_view b) {
  if (same_text(a, b)) return true;
  return std::equal(a.begin(), a.end(), b.begin(), b.end(),
                    [](char x, char y) { return x == y || to_lower(x) == to_lower(y); });
}

std::string quoted_name(std::string_view name) {
  std::string text = "`";
  for (const char letter : name) text.append(letter == '`' ? 2 : 1, letter);
  return text + "`";
}

std::string quoted_text(std::string_view text) {
  std::string quoted = "'";
  for (const char letter : text) {
    switch (letter) {
      case '\'':
        quoted += "''";
        break;
      case '\\':
        quoted += "\\\\";
        break;
      case '\0':
        quoted += "\\0";
        break;
      case '\n':
        quoted += "\\n";
        break;
      case '\r':
        quoted += "\\r";
        break;
      default:
        quoted += letter;
    }
  }
  return quoted + "'";
}

std::optional<std::size_t> TableSchema::find_column(std::string_view column) const {
  for (std::size_t i = 0; i < columns.size(); ++i) {
    if (same_name(columns[i].name, column)) return i;
  }
  return std::nullopt;
}

const Index* TableSchema::primary_key() const {
  return !indexes.empty() && indexes.front().is_primary ? &indexes.front() : nullptr;
}

std::optional<std::size_t> TableSchema::auto_increment_column() const {
  for (std::size_t i = 0; i < columns.size(); ++i) {
    if (columns[i].is_auto_increment) return i;
  }
  return std::nullopt;
}

std::string foreign_key_text(const ForeignKey& key, std::string_view database) {
  const std::string elsewhere =
      key.parent_database == database ? std::string() : quoted_name(key.parent_database) + ".";
  std::string text = format("CONSTRAINT {} FOREIGN KEY {} REFERENCES {}{} {}",
                            quoted_name(key.name), names_in_brackets(key.columns), elsewhere,
                            quoted_name(key.parent), names_in_brackets(key.parent_columns));
  if (const auto action = words_of(key.on_delete); !action.empty())
    text += format(" ON DELETE {}", action);
  if (const auto action = words_of(key.on_update); !action.empty())
    text += format(" ON UPDATE {}", action);
  return text;
}

std::string default_text(const Column& column) {
  if (column.default_value.kind == ColumnDefault::Kind::expression)
    return column.default_value.text;
  if (column.default_value.kind == ColumnDefault::Kind::current_timestamp) {
    return format("current_timestamp({})",
                  column.type.scale > 0 ? std::to_string(column.type.scale) : "");
  }
  const Value& value = column.default_value.value;
  if (column.type.kind == TypeKind::bit && value.as<std::uint64_t>() != nullptr)
    return format("b'{:b}'", *value.as<std::uint64_t>());
  const bool is_number = is_integer(column.type.kind) || column.type.kind == TypeKind::decimal ||
                         column.type.kind == TypeKind::real_float ||
                         column.type.kind == TypeKind::real_double;
  if (value.is_null() || is_number) return to_string(value);
  return quoted_text(to_string(value));
}

std::string create_text(const TableSchema& schema, std::uint64_t next_id,
                        std::string_view character_set) {
  std::string text = format("CREATE TABLE {} (\n", quoted_name(schema.name));
  for (const Column& column : schema.columns) {
    text += (&column == schema.columns.data() ? "  " : ",\n  ") + column_text(column);
  }
  for (const Index& index : schema.indexes) text += ",\n  " + index_text(schema, index);
  for (const ForeignKey& key : schema.foreign_keys)
    text += ",\n  " + foreign_key_text(key, schema.database);
  for (const Check& check : schema.checks)
    text += format(",\n  CONSTRAINT {} CHECK ({})", quoted_name(check.name), check.condition);
  text += "\n) ENGINE=InnoDB";
  if (schema.auto_increment_column() && next_id > 1) text += format(" AUTO_INCREMENT={}", next_id);
  const std::string collation =
      schema.collation.empty() ? default_collation(character_set) : schema.collation;
  text += format(" DEFAULT CHARSET={} COLLATE={}", character_set_of(collation), collation);
  if (schema.is_sequence) text += " SEQUENCE=1";
  if (!schema.row_format.empty()) text += " ROW_FORMAT=" + schema.row_format;
  if (!schema.comment.empty()) text += " COMMENT=" + quoted_text(schema.comment);
  return text;
}

}  // namespace logquake::database
