// CAST and CONVERT.
#pragma once

#include <cstddef>

#include "models/database/values/conversion.h"

namespace logquake::database {

/// max_allowed_packet: an expression whose text would be longer yields NULL.
inline constexpr std::size_t longest_value = 16 << 20;

/// The value in the type, and the warning if a part of it was lost. A negative length means any.
NearestValue cast_with_warning(const Value& value, const ColumnType& type);

}  // namespace logquake::database
