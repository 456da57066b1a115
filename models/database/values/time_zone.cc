#include "models/database/values/time_zone.h"

#include <algorithm>
#include <array>

#include "models/database/values/date_time.h"
#include "models/database/values/schema.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

using Summer = TimeZone::Summer;
constexpr std::int64_t hour_seconds = 3'600;
constexpr std::int64_t day_seconds = 86'400;

struct Zones {
  int minutes;  // of standard time, ahead of UTC
  Summer summer;
  std::string_view names;  // each followed by a blank
};
constexpr auto zone_table = std::to_array<Zones>({
    {0, Summer::none,
     "UTC Etc/UTC GMT Etc/GMT UCT Etc/UCT Zulu Etc/Zulu GMT0 Etc/GMT0 Etc/GMT+0 Etc/GMT-0 "
     "Universal "
     "Etc/Universal Greenwich Etc/Greenwich Iceland Africa/Abidjan "},
    {540, Summer::korea, "Asia/Seoul ROK "},
    {540, Summer::none, "Asia/Tokyo Japan "},
    {480, Summer::none,
     "Asia/Shanghai PRC Asia/Hong_Kong Asia/Taipei Asia/Singapore Asia/Kuala_Lumpur Asia/Manila "
     "Australia/Perth "},
    {420, Summer::none, "Asia/Bangkok Asia/Jakarta Asia/Ho_Chi_Minh Asia/Saigon "},
    {360, Summer::none, "Asia/Dhaka "},
    {330, Summer::none, "Asia/Kolkata Asia/Calcutta Asia/Colombo "},
    {300, Summer::none, "Asia/Karachi Asia/Tashkent "},
    {240, Summer::none, "Asia/Dubai "},
    {180, Summer::none, "Europe/Moscow Europe/Istanbul Asia/Riyadh Africa/Nairobi "},
    {120, Summer::none, "Africa/Johannesburg "},
    {60, Summer::none, "Africa/Lagos "},
    {600, Summer::none, "Australia/Brisbane "},
    {-180, Summer::none, "America/Sao_Paulo America/Argentina/Buenos_Aires "},
    {-300, Summer::none, "America/Bogota America/Lima "},
    {-360, Summer::none, "America/Mexico_City "},
    {-420, Summer::none, "America/Phoenix "},
    {-600, Summer::none, "Pacific/Honolulu "},
    {0, Summer::europe, "Europe/London Europe/Dublin Europe/Lisbon WET "},
    {60, Summer::europe,
     "Europe/Amsterdam Europe/Berlin Europe/Brussels Europe/Budapest Europe/Copenhagen "
     "Europe/Madrid "
     "Europe/Oslo Europe/Paris Europe/Prague Europe/Rome Europe/Stockholm Europe/Vienna "
     "Europe/Warsaw "
     "Europe/Zurich CET "},
    {120, Summer::europe,
     "Europe/Athens Europe/Bucharest Europe/Helsinki Europe/Kiev Europe/Kyiv EET "},
    {-300, Summer::america, "America/New_York America/Toronto US/Eastern "},
    {-360, Summer::america, "America/Chicago US/Central "},
    {-420, Summer::america, "America/Denver US/Mountain "},
    {-480, Summer::america, "America/Los_Angeles America/Vancouver US/Pacific "},
});

/// Calls `visit(name, minutes, summer)` for each zone.
template <class Visit>
void for_each_zone(const Visit& visit) {
  for (const auto& [minutes, summer, names] : zone_table) {
    for (std::size_t at = 0; at < names.size(); at = names.find(' ', at) + 1)
      visit(names.substr(at, names.find(' ', at) - at), minutes, summer);
  }
  // Their signs are those of POSIX: Etc/GMT-9 is ahead.
  for (int hours = -12; hours <= 14; ++hours) {
    if (hours != 0) visit(format("Etc/GMT{:+}", -hours), hours * 60, Summer::none);
  }
}

/// Midnight of the first Sunday from that day on, in seconds since 1970.
std::int64_t sunday_from(const CivilDate& date) {
  const std::int64_t day = days_of(date);
  constexpr std::int64_t first_sunday = 3;
  return (day + ((first_sunday - day) % 7 + 7) % 7) * day_seconds;
}

}  // namespace

std::optional<TimeZone> TimeZone::named(std::string_view name) {
  std::optional<TimeZone> found;
  for_each_zone([&](std::string_view each, int minutes, Summer summer) {
    if (each == name) found = TimeZone(std::int64_t{minutes} * 60, summer);
  });
  return found;
}

std::vector<std::string> TimeZone::names() {
  std::vector<std::string> all;
  for_each_zone([&all](std::string_view name, int, Summer) { all.emplace_back(name); });
  return all;
}

std::int64_t TimeZone::offset_at(std::int64_t instant) const {
  if (summer_ == Summer::none) return standard_;
  constexpr std::int64_t last_day = 2'932'896;  // of the year 9999
  const auto day = std::clamp(instant / day_seconds, -last_day, last_day);
  const std::int32_t year = civil_of(static_cast<std::int32_t>(day)).year;
  std::int64_t begin = 0;
  std::int64_t end = 0;
  if (summer_ == Summer::europe) {
    begin = sunday_from({year, 3, 25}) + hour_seconds;
    end = sunday_from({year, 10, 25}) + hour_seconds;
  } else if (summer_ == Summer::america) {
    begin = sunday_from({year, 3, 8}) + 2 * hour_seconds - standard_;
    end = sunday_from({year, 11, 1}) + hour_seconds - standard_;
  } else if (year == 1987 || year == 1988) {
    begin = sunday_from({year, 5, 8}) + 2 * hour_seconds - standard_;
    end = sunday_from({year, 10, 8}) + 2 * hour_seconds - standard_;
  }
  return standard_ + (instant >= begin && instant < end ? hour_seconds : 0);
}

std::int64_t TimeZone::offset_of_reading(std::int64_t reading) const {
  const std::int64_t if_standard = reading - standard_;
  return std::min(offset_at(if_standard), offset_at(if_standard - hour_seconds));
}

std::optional<std::int64_t> zone_offset_of(const std::string& zone) {
  if (same_name(zone, "SYSTEM") || same_name(zone, "UTC")) return 0;
  if (zone.size() < 5 || (zone[0] != '+' && zone[0] != '-')) return std::nullopt;
  const auto time = parse_time(zone.substr(1));
  if (!time || time->microseconds > 14 * hour_seconds * one_second) return std::nullopt;
  return time->microseconds / one_second * (zone[0] == '-' ? -1 : 1);
}

}  // namespace logquake::database
