#include "models/connect/data/civil_time.h"

#include "sim/base/format.h"
#include "sim/base/timestamp_text.h"

namespace logquake::connect {
namespace {

std::int64_t day_of(std::int64_t milliseconds) {
  return milliseconds / day_milliseconds - (milliseconds % day_milliseconds < 0 ? 1 : 0);
}

/// Source: H. Hinnant, "chrono-compatible low-level date algorithms", civil_from_days.
CivilTime civil_of_day(std::int64_t days) {
  days += 719468;
  const std::int64_t era = (days >= 0 ? days : days - 146096) / 146097;
  const std::int64_t day_of_era = days - era * 146097;
  const std::int64_t year_of_era =
      (day_of_era - day_of_era / 1460 + day_of_era / 36524 - day_of_era / 146096) / 365;
  const std::int64_t day_of_year =
      day_of_era - (365 * year_of_era + year_of_era / 4 - year_of_era / 100);
  const std::int64_t shifted_month = (5 * day_of_year + 2) / 153;
  CivilTime time;
  time.day = static_cast<int>(day_of_year - (153 * shifted_month + 2) / 5 + 1);
  time.month = static_cast<int>(shifted_month < 10 ? shifted_month + 3 : shifted_month - 9);
  time.year = static_cast<int>(year_of_era + era * 400 + (time.month <= 2 ? 1 : 0));
  return time;
}

/// How many days later the Julian calendar has the date that the Gregorian one has on this day;
/// none since 15 October 1582.
std::int64_t julian_delay(std::int64_t day) {
  constexpr std::int64_t reform = -141'427;
  if (day >= reform) return 0;
  const CivilTime date = civil_of_day(day);
  const int year = date.month <= 2 ? date.year - 1 : date.year;
  return year / 100 - year / 400 - 2;
}

}  // namespace

std::int64_t java_milliseconds(std::int64_t milliseconds) {
  return milliseconds + julian_delay(day_of(milliseconds)) * day_milliseconds;
}

std::int64_t sql_milliseconds(std::int64_t milliseconds) {
  const std::int64_t day = day_of(milliseconds);
  return milliseconds - julian_delay(day - julian_delay(day)) * day_milliseconds;
}

CivilTime civil_of_milliseconds(std::int64_t milliseconds) {
  const std::int64_t since = sql_milliseconds(milliseconds);
  CivilTime time = civil_of_day(day_of(since));
  const std::int64_t rest = since - day_of(since) * day_milliseconds;
  time.hour = static_cast<int>(rest / 3'600'000);
  time.minute = static_cast<int>(rest / 60'000 % 60);
  time.second = static_cast<int>(rest / 1000 % 60);
  time.nanos = rest % 1000 * 1'000'000;
  return time;
}

std::string date_text(const CivilTime& time) {
  return format("{:04}-{:02}-{:02}", time.year, time.month, time.day);
}

std::string date_time_text(const CivilTime& time, int digits) {
  return timestamp_text(
      {time.year, time.month, time.day, time.hour, time.minute, time.second, time.nanos}, digits);
}

std::string java_timestamp_text(std::int64_t milliseconds) {
  std::string text = date_time_text(civil_of_milliseconds(milliseconds), 3);
  while (text.ends_with('0') && !text.ends_with(".0")) text.pop_back();
  return text;
}

std::string java_time_text(std::int64_t milliseconds) {
  return date_time_text(civil_of_milliseconds(milliseconds), 0).substr(sizeof("2024-07-04"));
}

}  // namespace logquake::connect
