#include "models/postgres/values/zoned_time.h"

#include <cstdlib>

#include "models/postgres/values/calendar.h"
#include "sim/base/format.h"

namespace logquake::postgres {

SqlResult<ZonedTime> ZonedTime::parse(std::string_view text, const Zone& zone) {
  const auto clock = parse_calendar(text, {TypeKind::time}, zone);
  if (!clock) return clock.error();
  const auto offset_on = [&](const char* day) -> std::optional<std::int64_t> {
    const auto dated = format("{} {}", day, text);
    const auto local = parse_calendar(dated, {TypeKind::timestamp}, zone);
    const auto instant = parse_calendar(dated, {TypeKind::timestamptz}, zone);
    if (!local || !instant) return std::nullopt;
    return local->integer() - instant->integer();
  };
  const auto offset = offset_on("2024-01-15");
  if (!offset || offset != offset_on("2024-07-15") || *offset % one_minute != 0)
    return unsupported("a timetz whose offset depends on the date; write it as in '10:00+02'");
  return ZonedTime{clock->integer(), *offset};
}

Value ZonedTime::value() const {
  const auto minutes = std::abs(offset) / one_minute;
  const auto text = format("{}{}{:02}", print_calendar(clock, TypeKind::time, {}),
                           offset < 0 ? '-' : '+', minutes / 60);
  return Value::of_text(minutes % 60 == 0 ? text : format("{}:{:02}", text, minutes % 60));
}

}  // namespace logquake::postgres
