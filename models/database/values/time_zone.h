// Time zones by name. The machine's own tables would make a run depend on the machine, so the rules
// of today stand here for the zones that most people name; they are taken for all years, but for
// Korea's summer times of 1987 and 1988. Source: the IANA time zone database, 2024a.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace logquake::database {

class TimeZone {
 public:
  TimeZone() = default;  // UTC
  /// "Asia/Seoul", "Etc/GMT-9"; nothing for a zone that is not here.
  static std::optional<TimeZone> named(std::string_view name);
  static std::vector<std::string> names();

  /// Seconds ahead of UTC at an instant, given in seconds since 1970.
  std::int64_t offset_at(std::int64_t instant) const;
  /// The same for a reading of the zone's clocks. One that they skip, or show twice, counts as
  /// standard time, as in Java's Calendar.
  std::int64_t offset_of_reading(std::int64_t reading) const;
  /// Whether clocks are put forward and back there nowadays.
  bool changes() const { return summer_ == Summer::europe || summer_ == Summer::america; }

  enum class Summer : std::uint8_t { none, europe, america, korea };

 private:
  TimeZone(std::int64_t standard, Summer summer) : standard_(standard), summer_(summer) {}
  std::int64_t standard_ = 0;
  Summer summer_ = Summer::none;
};

/// "+09:00" in seconds; SYSTEM and UTC are 0, as the simulated machines run in UTC.
std::optional<std::int64_t> zone_offset_of(const std::string& zone);

}  // namespace logquake::database
