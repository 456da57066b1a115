// Reading clocks, sleeping and alarms.
#include <sys/syscall.h>
#include <sys/time.h>

#include <cerrno>
#include <csignal>
#include <ctime>

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/base/machine.h"
#include "loader/threads/scheduler.h"
#include "loader/threads/signals.h"
#include "loader/threads/timer.h"

namespace logquake::loader {
namespace {

class Alarm final : public Timer {
  void on_expiry(long /*count*/) override { send_signal(SIGALRM); }
} alarm_timer;

long sys_clock_gettime(int clock, timespec* time) {
  if (clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID) {
    *time = to_timespec(machine.cpu_time);
  } else {
    *time = to_timespec(is_wall_clock(clock) ? machine.wall_clock() : machine.now);
  }
  return 0;
}

long sys_clock_nanosleep(int clock, int flags, const timespec* time, timespec* remaining) {
  if (time->tv_sec < 0 || time->tv_nsec < 0 || time->tv_nsec >= second) return -EINVAL;
  if (flags & TIMER_ABSTIME)
    return block(ThreadState::asleep, deadline_at(time, is_wall_clock(clock)));
  current->call.remaining = remaining;
  return block(ThreadState::asleep, deadline_after(time));
}

long sys_setitimer(int which, const itimerval* value, itimerval* old) {
  itimerval before{};
  if (which == ITIMER_REAL) {
    before = {to_timeval(alarm_timer.interval()), to_timeval(alarm_timer.remaining())};
    if (value) alarm_timer.arm(nanoseconds(value->it_value), nanoseconds(value->it_interval));
  } else if (value && nanoseconds(value->it_value) != 0) {
    return refuse("setitimer (CPU time)", EINVAL);
  }
  if (old) *old = before;
  return 0;
}

long sys_alarm(unsigned seconds) {
  const long before = (alarm_timer.remaining() + second - 1) / second;
  alarm_timer.arm(seconds * second, 0);
  return before;
}

}  // namespace

void install_clock_calls() {
  handle(SYS_clock_gettime, sys_clock_gettime);
  handle(SYS_clock_getres, [](int, timespec* resolution) {
    if (resolution) *resolution = to_timespec(1);
    return 0;
  });
  handle(SYS_gettimeofday, [](timeval* time, struct timezone* zone) {
    if (time) *time = to_timeval(machine.wall_clock());
    if (zone) *zone = {};
    return 0;
  });
  handle(SYS_time, [](long* time) {
    if (time) *time = machine.wall_clock() / second;
    return machine.wall_clock() / second;
  });
  handle(SYS_clock_nanosleep, sys_clock_nanosleep);
  handle(SYS_nanosleep, [](const timespec* time, timespec* remaining) {
    return sys_clock_nanosleep(CLOCK_MONOTONIC, 0, time, remaining);
  });
  handle(SYS_alarm, sys_alarm);
  handle(SYS_setitimer, sys_setitimer);
  handle(SYS_getitimer,
         [](int which, itimerval* old) { return sys_setitimer(which, nullptr, old); });
}

}  // namespace logquake::loader
