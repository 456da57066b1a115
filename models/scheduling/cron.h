// A cron expression as Spring and Quartz write it, in UTC: second, minute, hour, day, month, weekday.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "sim/base/result.h"

namespace logquake::scheduling {

class Cron {
 public:
  /// Lists, ranges, steps, names of months and weekdays, `?`, and "@hourly" and the like. Weekdays
  /// count as in Spring: Sunday is 0 or 7. Errors: invalid_argument.
  static Result<Cron> parse(std::string_view text);

  /// The first time after `time`, both in milliseconds since 1970.
  std::int64_t next(std::int64_t time) const;

 private:
  bool has_day(std::int64_t day) const;

  std::array<std::uint64_t, 6> fields_{};  // a bit for each value
};

}  // namespace logquake::scheduling
