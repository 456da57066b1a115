// What the binary log is told of a session's statements. Source: C-DB-43 to 46, 51.
#pragma once

#include <optional>
#include <string>

#include "models/database/rows/statement_context.h"

namespace logquake::database {

/// Adds the running statement's changes, from that one on, to the events of its transaction.
void note_rows(StatementContext& session, std::size_t first_change);
/// Before the savepoint is set.
void note_savepoint(StatementContext& session, const std::string& name);
/// For a definition that is about to be made; nothing where the session is not logged.
std::optional<BinlogEvent> query_event_of(StatementContext& session, const Statement& statement);

}  // namespace logquake::database
