// Which statement a text is.
#pragma once

#include <span>
#include <string_view>

#include "models/database/sql/statement.h"
#include "models/database/sql/token_stream.h"

namespace logquake::database {

/// Reads one statement: finds its kind by its first words and leaves the rest to that kind's
/// parser. None of them descends deeper than a bounded number of levels.
class StatementParser {
 public:
  StatementParser(std::string_view sql, std::span<const Value> parameters) : in_(sql, parameters) {}

  SqlResult<Statement> parse();

 private:
  /// False after a failure, which the stream then holds.
  bool statement();
  bool limited_statement();

  TokenStream in_;
  Statement result_;
};

}  // namespace logquake::database
