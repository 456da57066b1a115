// Reading clocks and sleeping.
#include <sys/syscall.h>
#include <sys/time.h>

#include <cerrno>
#include <ctime>

#include "loader/base/calls.h"
#include "loader/base/machine.h"
#include "loader/threads/scheduler.h"

namespace logquake::loader {
namespace {

long sys_clock_gettime(int clock, timespec* time) {
  if (is_cpu_clock(clock)) {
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
}

}  // namespace logquake::loader
