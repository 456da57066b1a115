// The type that values of several types share: in a column of a UNION, of CASE or of COALESCE.
#pragma once

#include "models/database/values/column_type.h"
#include "models/database/values/value.h"

namespace logquake::database {

/// The narrowest type that holds the values of both.
ColumnType common_type(const ColumnType& one, const ColumnType& other);
/// The value as a column of that type shows it: 0 among decimals is 0.00.
Value as_type(Value value, const ColumnType& type);

}  // namespace logquake::database
