// CHANGE MASTER TO, and START, STOP, RESET and SHOW of a replica.
#pragma once

#include "models/database/sql/statement.h"
#include "models/database/sql/token_stream.h"

namespace logquake::database {

/// Whether SLAVE, REPLICA or ALL is next.
bool is_at_replica(TokenStream& in);
/// From that word on.
bool parse_replica_command(TokenStream& in, Statement& statement, ReplicaCommand::What what);
/// Behind CHANGE.
bool parse_change_master(TokenStream& in, Statement& statement);

}  // namespace logquake::database
