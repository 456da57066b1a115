// What a JDBC source's `query` returns from a server's tables as they are now.
#pragma once

#include <map>
#include <string>

#include "scenarios/database/ledger/databases.h"
#include "sim/base/result.h"

namespace logquake::scenario::ledger {

/// The rows, by the text of their column `key`. The query runs on a copy of the tables, so the
/// server sees nothing of it. Errors: invalid_argument, with why the answer cannot be known.
Result<std::map<std::string, database::RowImage>> answer_of(const Server& server,
                                                            const std::string& database,
                                                            const std::string& query,
                                                            const std::string& key);

}  // namespace logquake::scenario::ledger
