// The comparison of a source table with its copy. The ledger gives it the servers' tables, and
// `rows-converge` the rows in trace events.
#pragma once

#include <map>
#include <set>

#include "models/database/values/schema.h"
#include "scenarios/connect/views/row_images.h"
#include "sim/base/cached_map.h"

namespace logquake::scenario::ledger {

/// What the target has of one key of the source.
enum class KeyState : std::uint8_t { equal, defaulted, different, missing, undeleted };

struct KeyedRow {
  const std::string* key;
  const database::RowImage* row;  // null if it was deleted

  const std::string& key_text() const { return *key; }
};
/// The target's rows by the source's key, each with its key in the target.
using CopiesByKey = CachedMap<std::string, std::vector<KeyedRow>>;

struct ComparedKey {
  const std::string& key;
  const database::RowImage* row = nullptr;  // null if the source does not have it now
  std::vector<const database::RowImage*> copies{};
  KeyState state = KeyState::equal;
};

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

  /// An entry for each of `source`, which is sorted by key, and then for each key that only the
  /// target has. The entries point into the arguments' keys and rows.
  std::vector<ComparedKey> compare(const std::vector<KeyedRow>& source, const CopiesByKey& copies,
                                   Absent absent = Absent::none) const;

  /// `source` is null for a deleted row. Of several copies the closest counts. `defaulted`: equal, but
  /// for a NULL that has become its column's default.
  KeyState state_of(const database::RowImage* source,
                    const std::vector<const database::RowImage*>& copies,
                    Absent absent = Absent::none) const;
};

}  // namespace logquake::scenario::ledger
