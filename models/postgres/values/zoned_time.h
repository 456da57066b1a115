// timetz. A Value holds the text that PostgreSQL prints, so equal values have equal texts.
#pragma once

#include <cstdint>
#include <string_view>

#include "models/postgres/values/value.h"
#include "models/postgres/values/zone.h"

namespace logquake::postgres {

struct ZonedTime {
  std::int64_t clock = 0;   // microseconds since midnight
  std::int64_t offset = 0;  // microseconds east of UTC

  /// Errors: 22007, 22008; 0A000 where the offset depends on a date.
  static SqlResult<ZonedTime> parse(std::string_view text, const Zone& zone = {});
  Value value() const;
};

}  // namespace logquake::postgres
