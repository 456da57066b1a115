// The statements that one connection has prepared. The server hears of one again with each
// execution, as text and values.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "models/database/wire/messages.h"
#include "scenarios/database/wire/mysql_values.h"

namespace logquake::database::door {

class PreparedStatements {
 public:
  struct Added {
    std::uint32_t id = 0;
    std::size_t parameters = 0;
  };
  /// Errors: 1461 for too many statements, 1390 for too many parameters.
  SqlResult<Added> add(std::string sql);

  // Each takes what follows the command's first byte.
  /// Errors: 1243 for an unknown statement, 1210 for values that are none.
  SqlResult<Query> execution(ByteReader in);
  void take_long_data(ByteReader in);
  /// Errors: 1243.
  SqlStatus reset(ByteReader in);
  void close(ByteReader in);

 private:
  struct Statement {
    std::string sql;
    std::vector<ParameterType> types;  // as the last execution had them
    bool has_types = false;
    std::map<std::size_t, std::string> long_data{};
  };
  void forget_long_data(Statement& statement);

  std::map<std::uint64_t, Statement> statements_;
  std::uint32_t last_id_ = 0;
  std::size_t bytes_ = 0;  // of all texts and long data
};

}  // namespace logquake::database::door
