// CREATE SEQUENCE, which Hibernate uses for generated ids. Source: MariaDB, "Sequence Overview".
#pragma once

#include "models/database/sql/statement.h"
#include "models/database/sql/token_stream.h"

namespace logquake::database {

/// After these two words. Yields the CreateTable of the sequence's table with its one row. False
/// after a failure, which the stream then holds.
bool parse_create_sequence(TokenStream& in, Statement& statement);

}  // namespace logquake::database
