// A sink sends the same INSERT ... VALUES (?, ?) for every row. It is parsed once.
#pragma once

#include "models/database/sql/parser.h"

namespace logquake::database {

class StatementCache {
 public:
  /// The same result as parse_statement().
  SqlResult<Statement> parse(std::string_view sql, std::span<const Value> parameters);

 private:
  std::string sql_;
  Insert insert_;  // of `sql_`: one row, whose values are all of its parameters
};

}  // namespace logquake::database
