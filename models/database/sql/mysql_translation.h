// Rewrites a statement of a MySQL 8 script into the nearest one that the model executes.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace logquake::database {

struct Translation {
  std::string sql;  // with the line numbers of the original
  /// What differs from the original, for the user; never a password. Empty: nothing was rewritten.
  std::vector<std::string> differences;
};

Translation translate_mysql(std::string_view sql);

}  // namespace logquake::database
