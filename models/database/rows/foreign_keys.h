// FOREIGN KEY: rows that refer to rows. A parent is locked while its child is written, and the
// other way round, so that neither can go behind the other's back. Source: MariaDB, "Foreign Keys";
// C-DB-40.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/database/rows/statement_context.h"
#include "models/database/storage/table.h"

namespace logquake::database {

/// Whether the schema's foreign keys have parents that fit; those that `before` had are not asked
/// about. Errors: 1005.
SqlStatus check_references(const StatementContext& session, const TableSchema& schema,
                           const TableSchema* before);

/// Locks the parents that a row refers to. `before` is null for a new row. Errors: 1452 where there
/// is none.
SqlStatus find_parents(StatementContext& session, const TableSchema& schema, const Row& row,
                       const Row* before);

/// Locks the rows of `child` that refer by `key` to a parent's row which is changed, or deleted
/// where `after` is null; the keys of those that must follow it. Errors: 1451 where they forbid the
/// change, as they always do unless `may_follow`.
SqlResult<std::vector<std::string>> find_followers(StatementContext& session,
                                                   const TableSchema& child, const ForeignKey& key,
                                                   const TableSchema& parent, const Row& before,
                                                   const Row* after, bool may_follow);

/// What becomes of a follower's row: nothing where it is deleted, too.
std::optional<Row> followed(const TableSchema& child, Row row, const ForeignKey& key,
                            const TableSchema& parent, const Row* after);

}  // namespace logquake::database
