// How statements find their rows: by consistent reads, or by locking as they go.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/database/rows/access_path.h"
#include "models/database/rows/statement_context.h"
#include "models/database/sql/statement.h"
#include "models/database/storage/table.h"

namespace logquake::database {

struct FoundRow {
  std::string key;
  std::shared_ptr<const Row> stored;
  Row shown;  // at full width, in the session's zone
};
using FoundRows = std::vector<FoundRow>;

/// Binds the condition and the order to a table's columns. Errors: 1054 and those of functions.
SqlStatus bind_filter(RowFilter& filter, const BindScope& names);
/// Whether the bound condition holds for a row as the session sees it.
SqlResult<bool> matches(const StatementContext& session, const RowFilter& filter, const Row& row);
/// ORDER BY and LIMIT.
SqlStatus sort_and_limit(const StatementContext& session, FoundRows& rows, const RowFilter& filter);

/// Reads the rows of one table that match a bound filter; without ORDER BY no more than its LIMIT
/// wants.
class RowReader {
 public:
  /// All must outlive the reader.
  RowReader(StatementContext& session, Table& table, const RowFilter& filter)
      : session_(session), table_(table), filter_(filter) {}

  /// What the transaction's view shows (C-DB-21). Errors: 1412 for a table defined anew since.
  SqlResult<FoundRows> read();
  /// The newest rows, each locked, and under REPEATABLE READ the gaps between them (C-DB-32).
  /// Blocks for locks. Errors: 1205, 1213.
  SqlResult<FoundRows> read_locked(LockMode mode);
  /// The same, but each row is handed over as soon as it is locked. With `peeks`, as UPDATE under
  /// READ COMMITTED, a row that another has locked is waited for only if it matches as committed.
  SqlStatus visit_locked(LockMode mode, bool peeks,
                         const std::function<SqlStatus(FoundRow)>& visit);

 private:
  struct Search {
    LockMode mode{};
    bool peeks = false;
    const std::function<SqlStatus(FoundRow)>& visit;
    std::uint64_t found = 0;
  };

  /// As through a secondary index: locks matching rows in the filter's order, up to its limit.
  SqlStatus lock_in_order(Search& search);
  SqlStatus lock_point(const std::string& key, Search& search);
  SqlStatus lock_range(const KeyRange& range, Search& search);
  SqlStatus lock_unique(const AccessPath::UniqueKey& unique, Search& search);
  /// Locks one row, and visits its newest version if that matches. Whether there is a row.
  SqlResult<bool> lock_row(const std::string& key, LockKind kind, bool is_in_range, Search& search);
  /// The row as the session sees it, if it matches.
  SqlResult<std::optional<Row>> matching(const Row& stored) const;
  bool are_enough(std::uint64_t rows) const;

  StatementContext& session_;
  Table& table_;
  const RowFilter& filter_;
};

}  // namespace logquake::database
