// A one-shot or periodic timer on the simulated monotonic clock.
#pragma once

#include <algorithm>
#include <ctime>
#include <vector>

#include "loader/base/machine.h"

namespace logquake::loader {

class Timer {
 public:
  Timer() { all_.push_back(this); }
  Timer(const Timer&) = delete;
  Timer& operator=(const Timer&) = delete;
  virtual ~Timer() { std::erase(all_, this); }

  /// A delay of zero disarms the timer.
  void arm(long delay, long interval) {
    deadline_ = delay == 0 ? never : machine.now + delay;
    interval_ = interval;
  }
  long remaining() const {
    return deadline_ == never ? 0 : std::max(deadline_ - machine.now, microsecond);
  }
  long interval() const { return interval_; }

  /// As timer_settime() and timer_gettime().
  void set(const itimerspec& value, int clock, bool is_absolute) {
    long delay = nanoseconds(value.it_value);
    if (is_absolute && delay != 0)
      delay = std::max(delay - (is_wall_clock(clock) ? machine.wall_clock() : machine.now), 1L);
    arm(delay, nanoseconds(value.it_interval));
  }
  itimerspec setting() const { return {to_timespec(interval_), to_timespec(remaining())}; }

  /// Returns the next deadline of any timer.
  static long expire_due() {
    long next = never;
    for (Timer* timer : all_) {
      if (timer->deadline_ <= machine.now) timer->expire();
      next = std::min(next, timer->deadline_);
    }
    return next;
  }

 private:
  virtual void on_expiry(long count) = 0;

  void expire() {
    const long count = interval_ > 0 ? 1 + (machine.now - deadline_) / interval_ : 1;
    deadline_ = interval_ > 0 ? deadline_ + count * interval_ : never;
    on_expiry(count);
  }

  static inline constinit std::vector<Timer*> all_;
  long deadline_ = never;
  long interval_ = 0;
};

}  // namespace logquake::loader
