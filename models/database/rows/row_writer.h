// Puts rows into tables, changes them and takes them away.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "models/database/rows/statement_context.h"
#include "models/database/storage/table.h"

namespace logquake::database {

/// Locks what it writes, keeps unique keys unique, and takes along the rows that refer to what
/// changes. Rows are given as they are stored, at their table's full width. Blocks for locks.
/// Errors: 1205, 1213, and 1451, 1452 of foreign keys. Source: C-DB-32, 33, 40.
class RowWriter {
 public:
  explicit RowWriter(StatementContext& session) : session_(session) {}

  /// A row that has a unique key already.
  struct Duplicate {
    std::size_t index = 0;  // of the unique key
    std::string key;        // of the row
  };
  /// The first such row, locked; `own_key` is of the row that is to be changed itself.
  SqlResult<std::optional<Duplicate>> find_duplicate(const Table& table, const Row& row,
                                                     LockMode mode,
                                                     const std::string* own_key = nullptr);
  /// Error 1062.
  SqlError duplicate_entry(const Table& table, const Row& row, std::size_t index) const;

  /// Stores a new row without a duplicate. False where it had to wait and stored nothing: there may
  /// be one now.
  SqlResult<bool> insert(Table& table, const Row& row);
  /// Errors: 1062.
  SqlStatus change(Table& table, const std::string& key, const Row& before, Row after);
  SqlStatus remove(Table& table, const std::string& key, const std::shared_ptr<const Row>& before);

 private:
  SqlStatus lock(Table& table, const std::string& key, const Row& row, bool is_new, bool& waited);
  /// Until the row under `key` may become `after` without a further wait. Errors: 1062.
  SqlStatus make_way(Table& table, const std::string& key, const std::string& new_key,
                     const Row& after);
  void use_id(Table& table, const Row& before, const Row& after);
  /// Changes the rows that refer to one that is changed, or deleted where `after` is null.
  SqlStatus change_followers(const TableSchema& parent, const Row& before, const Row* after);
  SqlStatus follow(TableId child, const std::string& key, const ForeignKey& reference,
                   const TableSchema& parent, const Row* after);

  StatementContext& session_;
  int levels_ = 0;  // of foreign keys that are being followed
};

}  // namespace logquake::database
