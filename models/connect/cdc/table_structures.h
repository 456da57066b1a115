// What a connector knows of the tables: a binary log tells neither names of columns nor signs, so it
// follows every definition itself. Pure. Source: C-DBZ-56, 57.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/database/values/schema.h"

namespace logquake::database {
class Engine;
}

namespace logquake::connect {

/// What a statement did to one table, or to a database.
struct StructureChange {
  std::string database{};
  std::string table{};
  std::string ddl{};
  std::string kind{};  // "CREATE", "ALTER", "DROP"; empty where no table's columns have changed
  std::optional<database::TableSchema> structure{};  // afterwards
  bool is_truncation = false;
};

class TableStructures {
 public:
  TableStructures();
  TableStructures(const TableStructures&) = delete;
  TableStructures& operator=(const TableStructures&) = delete;
  ~TableStructures();

  /// `database` is the session's. What does not fit the structures known leaves them as they are; of
  /// users and views nothing is told. "SET character_set_server=…" begins a snapshot: all is forgotten.
  std::vector<StructureChange> apply(const std::string& database, const std::string& ddl);
  /// Null for one that is unknown; good until the next apply().
  const database::TableSchema* find(const std::string& database, const std::string& table) const;
  /// All, likewise.
  std::vector<const database::TableSchema*> tables() const;
  /// The CREATE TABLE statement of a known table.
  std::string definition_of(const std::string& database, const std::string& table) const;

 private:
  void begin_anew(std::string character_set);

  std::unique_ptr<database::Engine> engine_;  // with no rows
};

}  // namespace logquake::connect
