// How simulated time follows the real clock.
#pragma once

#include <chrono>
#include <cstdint>
#include <string_view>

#include "sim/base/result.h"
#include "sim/base/time.h"

namespace logquake::scenario {

struct Speed {
  std::int64_t times = 1;           // as fast as the real clock
  bool hurries_while_idle = false;  // as fast as it can while no client is connected
  bool skips_waits = false;         // as fast as it can while somebody waits for a condition
};
/// "1x", "10x", "max-while-idle", "max-while-waiting". Errors: invalid_argument.
Result<Speed> parse_speed(std::string_view text);

/// Pure: it is told what the real clock shows.
class Pace {
 public:
  using RealTime = std::chrono::steady_clock::time_point;
  /// For so long after the last word from outside an idle platform hurries. Chosen: longer than
  /// every usual time-out; without a bound it would race through its retention while nobody looks.
  static constexpr Duration longest_hurry = 10min;

  Pace(Speed speed, RealTime start) : speed_(speed), real_(start) {}

  /// How far the simulation, which is at `now`, should run at once.
  /// A speed that skips waits may run ahead of the real clock by `room`.
  Duration target(Duration now, RealTime real, bool has_clients, Duration room = {});
  /// How far that has put simulated time ahead.
  Duration skipped() const { return skipped_; }
  bool skips_waits() const { return speed_.skips_waits; }
  /// When that instant is due.
  RealTime due(Duration instant) const;
  /// Somebody outside has said something, or waits.
  void note_interest(Duration now) { hurries_until_ = now + longest_hurry; }

 private:
  Speed speed_;
  // These two belong together.
  RealTime real_;
  Duration simulated_{};
  Duration hurries_until_{};
  Duration skipped_{};
  bool is_hurrying_ = false;
};

}  // namespace logquake::scenario
