// Recognises SQL that was written for another database system.
#pragma once

#include <optional>
#include <string_view>

#include "models/database/sql/token_list.h"

namespace logquake::database {

struct ForeignSyntax {
  std::string_view system;  // "PostgreSQL"
  std::size_t token = 0;    // where that syntax begins
};

/// Finds syntax of another system in the statement. Meant for rejected
/// statements: in a valid one such a word may be a name.
std::optional<ForeignSyntax> foreign_dialect_of(const TokenList& statement);

}  // namespace logquake::database
