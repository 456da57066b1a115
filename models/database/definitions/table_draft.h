// A table's definition while ALTER TABLE changes it.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "models/database/sql/statement.h"
#include "models/database/values/schema.h"
#include "models/database/values/sql_error.h"

namespace logquake::database {

/// Takes the changes in their order. Source: C-DB-80, 87.
class TableDraft {
 public:
  explicit TableDraft(const TableSchema& schema);

  /// Errors: 1067, 1090, 1553; 1054, 1060 and 1091 about what is not there, or is already: they
  /// leave the draft as it was.
  SqlStatus apply(const TableChange& change);
  /// The options that the statement names. Columns keep their collation: only those to come take
  /// the table's new one.
  void apply(const TableOptions& options);

  const CreateTable& definition() const { return create_; }
  /// Of each column the number that it had before; nothing for a new one.
  const std::vector<std::optional<std::size_t>>& sources() const { return sources_; }

 private:
  std::optional<std::size_t> place_of(const std::string& name) const;
  /// Enters a column where the change says, or at the end.
  SqlStatus put(const TableChange& change, ColumnDefinition column,
                std::optional<std::size_t> source);
  SqlStatus change_column(const TableChange& change);
  SqlStatus drop_column(const std::string& name);
  SqlStatus drop_key(const std::string& name);
  const KeyDefinition* key_over(const std::vector<std::string>& columns) const;
  void rename_in_keys(const std::string& from, const std::string& to);
  SqlError unknown_column(const std::string& name) const;

  template <class T>
  bool drop_named(const std::string& name) {
    const auto is_it = [&name](const Constraint& constraint) {
      const auto* named = std::get_if<T>(&constraint);
      return named != nullptr && same_name(named->name, name);
    };
    return std::erase_if(create_.constraints, is_it) > 0;
  }

  CreateTable create_;
  std::vector<std::optional<std::size_t>> sources_;
  std::string table_;
};

}  // namespace logquake::database
