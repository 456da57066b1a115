// The kinds of windows, with the constructors that Java has for them. Source: S-WIN-1, S-WIN-2,
// S-WIN-6, S-JOI-2.
#pragma once

#include <algorithm>
#include <cstdint>

#include "models/streams/topology/record.h"
#include "sim/base/time.h"

namespace logquake::streams {

/// Tumbling, or hopping where they advance by less than their size.
struct TimeWindows {
  Timestamp size = 0;
  Timestamp advance = 0;
  Timestamp grace = 0;

  static TimeWindows of_size_and_grace(Duration size, Duration grace) {
    return {size / 1ms, size / 1ms, grace / 1ms};
  }
  static TimeWindows of_size_with_no_grace(Duration size) { return of_size_and_grace(size, {}); }
  TimeWindows advance_by(Duration step) const { return {size, step / 1ms, grace}; }

  /// The start of the first window that has this time.
  Timestamp first_start(Timestamp time) const {
    return std::max<Timestamp>(0, time - size + advance) / advance * advance;
  }
};

struct SlidingWindows {
  Timestamp difference = 0;
  Timestamp grace = 0;

  static SlidingWindows of_time_difference_and_grace(Duration difference, Duration grace) {
    return {difference / 1ms, grace / 1ms};
  }
};

struct SessionWindows {
  Timestamp gap = 0;
  Timestamp grace = 0;

  static SessionWindows of_inactivity_gap_and_grace(Duration gap, Duration grace) {
    return {gap / 1ms, grace / 1ms};
  }
};

/// A right record joins a left one that is at most `before` younger, or at most `after` older.
struct JoinWindows {
  Timestamp before = 0;
  Timestamp after = 0;
  Timestamp grace = 0;

  static JoinWindows of_time_difference_and_grace(Duration difference, Duration grace) {
    return {difference / 1ms, difference / 1ms, grace / 1ms};
  }
};

enum class EmitStrategy : std::uint8_t { on_window_update, on_window_close };

/// How often final results and unmatched records are looked for, by the wall clock (S-WIN-10,
/// S-JOI-3).
inline constexpr Timestamp emit_interval = 1000;

}  // namespace logquake::streams
