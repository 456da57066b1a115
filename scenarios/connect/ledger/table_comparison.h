// The rules by which rows of a source table and of its copy are compared. The ledger applies them to
// the tables, and `rows-converge` to the rows in trace events.
#pragma once

#include <map>
#include <set>

#include "models/database/values/schema.h"
#include "scenarios/connect/views/row_images.h"

namespace logquake::scenario::ledger {

/// What the target has of one key of the source.
enum class KeyState : std::uint8_t { equal, defaulted, different, missing, undeleted };

struct TableComparison {
  /// Columns that the target's row may lack, because they were added after it was written.
  enum class Absent : std::uint8_t { none, nulls };

  RowRoute route;
  std::map<std::string, std::set<std::string>> defaults{};  // all that each source column has had

  void note_default(const database::Column& column);
  const std::string& name_in_copy(const std::string& column) const;

  /// The row's key, by the source's key `columns`. Errors: the column that cannot be compared.
  Result<std::string> key_of(const database::RowImage& row, const std::vector<std::string>& columns,
                             bool is_of_copy) const;

  /// `source` is null for a deleted row. Of several copies the closest counts. `defaulted`: equal, but
  /// for a NULL that has become its column's default.
  KeyState state_of(const database::RowImage* source,
                    const std::vector<const database::RowImage*>& copies,
                    Absent absent = Absent::none) const;
};

}  // namespace logquake::scenario::ledger
