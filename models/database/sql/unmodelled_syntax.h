// Tells valid MariaDB syntax that the parser leaves out from syntax errors.
#pragma once

#include <string_view>

#include "models/database/values/sql_error.h"

namespace logquake::database {

/// Turns error 1064 into 1235 where the parser stopped at a construct that the real server has. The
/// rest of the statement is not checked. Other errors pass through.
SqlError with_construct_named(SqlError error, std::string_view sql);

}  // namespace logquake::database
