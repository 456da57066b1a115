// Statements about the binary log. Each is called behind its first word. Source: C-DB-84.
#pragma once

#include "models/database/sql/statement.h"
#include "models/database/sql/token_stream.h"

namespace logquake::database {

/// SHOW MASTER STATUS, SHOW BINARY LOGS, SHOW BINLOG EVENTS.
bool parse_show_binlog(TokenStream& in, Statement& statement);
bool parse_purge(TokenStream& in, Statement& statement);
bool parse_reset(TokenStream& in, Statement& statement);

}  // namespace logquake::database
