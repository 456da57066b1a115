// A sink sends the same INSERT ... VALUES (?, ?) for every row, and a workload the same INSERT with
// other literals: VALUES ('u1', 1), then ('u2', 2). Either is parsed once.
#pragma once

#include "models/database/sql/parser.h"

namespace logquake::database {

class StatementCache {
 public:
  /// The same result as parse_statement().
  SqlResult<Statement> parse(std::string_view sql, std::span<const Value> parameters);

 private:
  void remember_literals(std::string_view sql, const Insert& insert);

  std::string head_;    // up to and including the parenthesis after VALUES
  Insert without_row_;  // of `head_`
  std::string sql_;
  Insert insert_;  // of `sql_`: one row, whose values are all of its parameters
};

}  // namespace logquake::database
