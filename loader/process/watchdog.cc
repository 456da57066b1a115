#include "loader/process/watchdog.h"

#include <sys/syscall.h>

#include <algorithm>
#include <string>

#include "loader/base/channel.h"
#include "loader/base/host.h"
#include "loader/base/machine.h"

namespace logquake::loader {
namespace {

// Chosen: the JVM's compilers compute for up to a few seconds without a call, and Spring Boot needs tens of seconds for its first simulated one.
long max_silent_seconds = 10;
constexpr long slow_to_silent_ratio = 12;

long silent_seconds = 0;
long slow_seconds = 0;
long last_progress = 0;

[[noreturn]] void fail_as_busy(long seconds, const char* how) {
  fail("busy loop: the program used " + std::to_string(seconds) + " s of CPU time " + how +
       "; if it needs that long, raise LOGQUAKE_BUSY_SECONDS in its `env`");
}

}  // namespace

void start_watchdog(long busy_seconds) {
  if (busy_seconds > 0) max_silent_seconds = std::min(busy_seconds, 1'000'000L);
  start_watchdog_timer();
}

void start_watchdog_timer() {
  const itimerval each_second{{1, 0}, {1, 0}};
  host(SYS_setitimer, ITIMER_PROF, &each_second, 0);
}

void on_watchdog_tick() {
  if (++silent_seconds > max_silent_seconds)
    fail_as_busy(max_silent_seconds,
                 "without a system call, and threads switch only at system calls");
  if (machine.now - last_progress >= second) {
    last_progress = machine.now;
    slow_seconds = 0;
  }
  if (++slow_seconds >= max_silent_seconds * slow_to_silent_ratio)
    fail_as_busy(slow_seconds, "in one simulated second");
}

void note_trap() { silent_seconds = 0; }

}  // namespace logquake::loader
