// SQL timestamps as text. Most rows have one, and format() is too slow for that.
#pragma once

#include <cstdint>
#include <string>

namespace logquake {

struct TimestampFields {
  std::int64_t year, month, day, hour, minute, second, nanos;
};

/// "2024-01-31 09:05:00", and the first `digits` digits of the fraction, at most nine.
std::string timestamp_text(const TimestampFields& time, int digits);

}  // namespace logquake
