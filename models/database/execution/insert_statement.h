// INSERT, REPLACE and ON DUPLICATE KEY UPDATE.
#pragma once

#include <cstdint>
#include <vector>

#include "models/database/rows/row_writer.h"
#include "models/database/rows/statement_context.h"
#include "models/database/sql/statement.h"
#include "models/database/values/conversion.h"

namespace logquake::database {

/// Executes one such statement. Source: C-DB-1 to 8, 33, 44.
class InsertStatement {
 public:
  InsertStatement(StatementContext& session, Insert insert)
      : session_(session), insert_(std::move(insert)), writer_(session) {}

  /// Errors: 167, 1048, 1054, 1062, 1110, 1136, 1364, 1792, 4025, and those of the values.
  SqlResult<ResultSet> execute();

 private:
  SqlResult<ResultSet> run(Table& table);
  /// Which columns the values are for, and what the names in them mean.
  SqlStatus bind_values(const Table& table);
  /// Makes `rows` of what the statement's query finds.
  SqlStatus take_selected();
  SqlStatus find_columns(const TableSchema& schema);

  /// The row as it would be stored, but for its AUTO_INCREMENT id.
  SqlResult<Row> row_of(const Table& table, std::size_t number);
  SqlStatus fill_up(const TableSchema& schema, const StorePlace& where,
                    const std::vector<bool>& is_given, Row& row);
  SqlStatus give_id(Table& table, Row& row, std::size_t number);

  /// Stores the row, or does what the statement says where its key is taken; whether it is new.
  SqlResult<bool> store(Table& table, const Row& row, std::size_t number, ResultSet& result);
  /// REPLACE: how many rows it affected.
  SqlResult<std::int64_t> replace(Table& table, const Row& row);
  SqlResult<std::int64_t> update_duplicate(Table& table, const Row& row, const std::string& key,
                                           std::size_t number);

  StatementContext& session_;
  Insert insert_;
  RowWriter writer_;
  std::vector<std::size_t> columns_{};
  std::uint64_t next_id_ = 0;  // of those taken for this statement
  std::uint64_t ids_left_ = 0;
  std::uint64_t next_block_ = 1;  // how many INSERT … SELECT takes when it has none left
  Row updated_{};                 // by the last ON DUPLICATE KEY UPDATE, for RETURNING
};

/// Errors: 1235 where a client copies too many rows from a query into a table at once.
SqlStatus check_copy_size(const StatementContext& session, std::size_t rows);

}  // namespace logquake::database
