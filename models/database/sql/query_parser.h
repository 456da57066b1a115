// SELECT, INSERT, REPLACE, UPDATE and DELETE. Source: C-DB-81, 82.
#pragma once

#include "models/database/sql/statement.h"
#include "models/database/sql/token_stream.h"

namespace logquake::database {

// Behind these words, but for SELECT, which may stand in brackets. False after a failure, which the stream then holds.
bool parse_select(TokenStream& in, Statement& statement);
bool parse_insert(TokenStream& in, Statement& statement, bool replace);
bool parse_update(TokenStream& in, Statement& statement);
bool parse_delete(TokenStream& in, Statement& statement);

}  // namespace logquake::database
