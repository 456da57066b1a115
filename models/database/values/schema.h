// Tables as they are defined.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/database/values/column_type.h"
#include "models/database/values/value.h"

namespace logquake::database {

/// Names compare without regard to case (ASCII), as column names do.
bool same_name(std::string_view a, std::string_view b);
/// "`name`", with back-ticks inside doubled.
std::string quoted_name(std::string_view name);
/// "'text'", with quotes, back-slashes and control characters escaped.
std::string quoted_text(std::string_view text);

/// What a column takes when a statement gives it nothing.
struct ColumnDefault {
  enum class Kind : std::uint8_t { none, literal, current_timestamp, expression };
  Kind kind = Kind::none;
  Value value{};       // of a literal; NULL for DEFAULT NULL
  std::string text{};  // of an expression
};

struct Column {
  std::string name{};
  ColumnType type{};
  bool is_nullable = true;
  bool is_auto_increment = false;
  bool on_update_current_timestamp = false;
  ColumnDefault default_value{};
  std::string collation{};  // empty: the table's
  std::string comment{};
  std::string check{};  // the condition of CHECK; empty: none
  /// What rows show that were stored before an instant ADD COLUMN. Source: C-DB-25, 87.
  Value value_before_added{};
  /// GENERATED ALWAYS AS (`default_value.text`). The model stores both kinds.
  enum class Generation : std::uint8_t { none, on_read, stored };
  Generation generation = Generation::none;

  bool is_generated() const { return generation != Generation::none; }
};

/// A primary, unique or plain key.
struct Index {
  std::string name{};  // "PRIMARY" for the primary key
  std::vector<std::size_t> columns{};
  /// Of each column the characters that count, 0 for all; empty where all count of all.
  std::vector<std::uint64_t> lengths{};
  bool is_unique = false;
  bool is_primary = false;
  bool is_fulltext = false;  // kept in the definition, and of no use: MATCH is refused
  std::string method{};      // BTREE or HASH where it was written; changes nothing
  std::string comment{};
};

/// FOREIGN KEY (columns) REFERENCES parent. Source: MariaDB, "Foreign Keys"; C-DB-40 (1451, 1452).
struct ForeignKey {
  enum class Action : std::uint8_t { restrict, no_action, cascade, set_null };
  std::string name{};
  std::vector<std::string> columns{};
  std::string parent_database{};  // empty while it is only written: the table's own
  std::string parent{};
  std::vector<std::string> parent_columns{};
  Action on_delete = Action::restrict;
  Action on_update = Action::restrict;
};

/// CONSTRAINT name CHECK (condition), over the whole row.
struct Check {
  std::string name{};
  std::string condition{};
};

struct TableSchema {
  std::string database{};
  std::string name{};
  std::vector<Column> columns{};
  std::vector<Index> indexes{};  // the primary key first, then unique keys, then plain ones
  std::vector<ForeignKey> foreign_keys{};
  std::vector<Check> checks{};
  std::string collation{};  // empty: the default of the server's character set
  std::string comment{};
  std::string row_format{};
  bool is_sequence = false;  // its one row is the state of the sequence

  /// "mydb.users", as facts and checkers name it.
  std::string full_name() const { return database + "." + name; }
  std::optional<std::size_t> find_column(std::string_view column) const;
  /// The primary key, or null.
  const Index* primary_key() const;
  std::optional<std::size_t> auto_increment_column() const;
};

/// As SHOW CREATE TABLE prints it; `next_id` above 1 is shown as AUTO_INCREMENT=. `character_set`
/// is that of a table without a collation of its own.
std::string create_text(const TableSchema& schema, std::uint64_t next_id,
                        std::string_view character_set);
/// "CONSTRAINT `fk` FOREIGN KEY (`a`) REFERENCES `parent` (`id`) ON DELETE CASCADE".
std::string foreign_key_text(const ForeignKey& key, std::string_view database);
/// The default as SHOW CREATE TABLE writes it behind DEFAULT: "'x'", "current_timestamp(3)",
/// "NULL".
std::string default_text(const Column& column);

}  // namespace logquake::database
