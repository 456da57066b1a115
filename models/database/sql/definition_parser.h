// CREATE, DROP and TRUNCATE. Source: C-DB-80.
#pragma once

#include "models/database/sql/statement.h"
#include "models/database/sql/token_stream.h"

namespace logquake::database {

// Behind these words. False after a failure, which the stream then holds.
bool parse_create(TokenStream& in, Statement& statement);
bool parse_drop(TokenStream& in, Statement& statement);
bool parse_rename(TokenStream& in, Statement& statement);
bool parse_truncate(TokenStream& in, Statement& statement);

}  // namespace logquake::database
