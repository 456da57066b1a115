#include "harness/scenario/start_time.h"

#include <chrono>
#include <cstring>
#include <ctime>
#include <string>

namespace logquake::scenario {
namespace {

/// Without an offset it is UTC. Fractions of a second are dropped.
std::optional<std::chrono::sys_seconds> parse_time(const std::string& text) {
  using namespace std::chrono;
  std::tm parts{};
  const char* rest = strptime(text.c_str(), "%Y-%m-%d", &parts);
  if (rest != nullptr && (*rest == 'T' || *rest == ' ')) {
    rest = strptime(rest + 1, "%H:%M:%S", &parts);
    if (rest != nullptr && *rest == '.') rest += std::strspn(rest, ".0123456789");
    if (rest != nullptr && *rest != '\0') rest = strptime(rest, "%z", &parts);
  }
  const auto date = year(parts.tm_year + 1900) / (parts.tm_mon + 1) / parts.tm_mday;
  if (rest == nullptr || *rest != '\0' || !date.ok()) return std::nullopt;
  return sys_days(date) + hours(parts.tm_hour) + minutes(parts.tm_min) +
         seconds(parts.tm_sec - parts.tm_gmtoff);
}

}  // namespace

std::optional<WallTime> read_start_time(TableReader& root) {
  using namespace std::chrono;
  const auto* value = root.value("start");
  if (value == nullptr) return std::nullopt;
  const auto time = parse_time(value->text());
  // Clock faults need room on both sides, and 64 bits of nanoseconds end in 2262.
  if (time && *time >= sys_days(1980y / 1 / 1) && *time < sys_days(2200y / 1 / 1))
    return WallTime(time->time_since_epoch());
  root.fail_expected(
      "start", Phrase("a date from 1980 to 2199, such as 2027-03-01 or 2027-03-01T08:30:00Z"));
  return std::nullopt;
}

}  // namespace logquake::scenario
