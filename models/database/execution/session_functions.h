// SLEEP, NEXTVAL and the functions of named locks.
#pragma once

#include <span>
#include <string_view>

#include "models/database/rows/statement_context.h"

namespace logquake::database {

/// See SessionView::call; `name` is in upper case. Errors: 1059, 1213, 1317, 4084, 4089; 1235 where
/// the statement cannot block.
SqlResult<Value> call_session_function(StatementContext& session, std::string_view name,
                                       std::span<const Value> arguments);

}  // namespace logquake::database
