// Session variables that the MariaDB model accepts and ignores, although they change what CDC gets.
#pragma once

#include <string_view>

#include "harness/document/problems.h"

namespace logquake::scenario {

/// Lists each one that the SQL sets as left out of the result.
void note_ignored_variables(std::string_view sql, Problems& problems);

}  // namespace logquake::scenario
