// Limits on the work of one statement. A statement runs without yielding, so without them a short
// query could freeze the whole simulation or exhaust its memory.
#pragma once

#include <cstddef>
#include <cstdint>

#include "models/database/values/sql_error.h"
#include "models/database/values/value.h"

namespace logquake::database {

/// The bytes of a text or a blob; 0 for other values.
std::size_t text_size(const Value& value);

/// Counts work, not time, so that a statement fails in every run or in none. Errors: 1235.
class StatementBudget {
 public:
  /// A step is about one operator applied to numbers.
  SqlStatus spend(std::uint64_t steps);
  /// For a value that is computed or copied.
  SqlStatus spend(const Value& value) { return spend(1 + text_size(value) / 4); }
  /// For a row that stays in memory.
  SqlStatus hold(const Row& row);
  /// For a value that goes into a table, and so into the logs and the trace.
  SqlStatus store(const Value& value);

  /// Whoever frees rows may set it back.
  std::uint64_t held_bytes = 0;

 private:
  std::uint64_t steps_ = 0;
  std::uint64_t stored_bytes_ = 0;
};

}  // namespace logquake::database
