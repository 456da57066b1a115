// Recognises SQL that was written for another database system.
#pragma once

#include <optional>
#include <string_view>

#include "models/database/sql/token_list.h"

namespace logquake::database {

/// "PostgreSQL", "SQL Server", ... if the statement has syntax of that system. Meant for rejected
/// statements: in a valid one such a word may be a name.
std::optional<std::string_view> foreign_dialect_of(const TokenList& statement);

}  // namespace logquake::database
