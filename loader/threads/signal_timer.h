// A timer that sends a signal: the one of alarm() and setitimer(), or one of timer_create().
#pragma once

#include <ctime>

#include "loader/threads/timer.h"

namespace logquake::loader {

struct Process;

class SignalTimer final : public Timer {
 public:
  static constexpr int alarm_id = -1;

  SignalTimer(Process& owner, int timer_id) : id(timer_id), owner_(owner) {}

  const int id;
  int clock = CLOCK_MONOTONIC;
  int signal = 0;
  int thread = 0;  // zero: the signal goes to the process
  long value = 0;

 private:
  void on_expiry(long count) override;

  Process& owner_;
};

}  // namespace logquake::loader
