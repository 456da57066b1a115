#include "loader/threads/signal_timer.h"

#include <sys/syscall.h>
#include <sys/time.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <ctime>
#include <memory>

#include "loader/base/calls.h"
#include "loader/process/processes.h"

namespace logquake::loader {
namespace {

SignalTimer* find_timer(int id) {
  const auto& timers = own_process().timers;
  const auto found = std::ranges::find(timers, id, &SignalTimer::id);
  return found == timers.end() ? nullptr : found->get();
}

SignalTimer& add_timer(int id) {
  auto& timer =
      *own_process().timers.emplace_back(std::make_unique<SignalTimer>(own_process(), id));
  timer.signal = SIGALRM;
  timer.value = id;
  return timer;
}

SignalTimer& alarm_timer() {
  auto* timer = find_timer(SignalTimer::alarm_id);
  return timer ? *timer : add_timer(SignalTimer::alarm_id);
}

// Computing takes no simulated time, so the timers of CPU time never expire.
long sys_setitimer(int which, const itimerval* value, itimerval* old) {
  itimerval before{};
  if (which == ITIMER_REAL) {
    auto& timer = alarm_timer();
    before = {to_timeval(timer.interval()), to_timeval(timer.remaining())};
    if (value) timer.arm(nanoseconds(value->it_value), nanoseconds(value->it_interval));
  }
  if (old) *old = before;
  return 0;
}

long sys_alarm(unsigned seconds) {
  const long before = (alarm_timer().remaining() + second - 1) / second;
  alarm_timer().arm(seconds * second, 0);
  return before;
}

long sys_timer_create(int clock, const sigevent* event, int* id) {
  *id = 0;
  while (find_timer(*id)) ++*id;
  auto& timer = add_timer(*id);
  timer.clock = clock;
  if (event) {
    timer.signal = event->sigev_notify == SIGEV_NONE ? 0 : event->sigev_signo;
    timer.thread = event->sigev_notify == SIGEV_THREAD_ID ? event->_sigev_un._tid : 0;
    timer.value = word_cast<long>(event->sigev_value.sival_ptr);
  }
  return 0;
}

long sys_timer_settime(int id, int flags, const itimerspec* value, itimerspec* old) {
  auto* timer = id >= 0 ? find_timer(id) : nullptr;
  if (!timer) return -EINVAL;
  const auto before = timer->setting();
  if (value && !is_cpu_clock(timer->clock)) timer->set(*value, timer->clock, flags & TIMER_ABSTIME);
  if (old) *old = before;
  return 0;
}

long sys_timer_delete(int id) {
  const auto is_it = [id](const auto& timer) { return timer->id == id; };
  return id >= 0 && std::erase_if(own_process().timers, is_it) > 0 ? 0 : -EINVAL;
}

}  // namespace

void SignalTimer::on_expiry(long /*count*/) {
  send_signal(owner_, signal, {id == alarm_id ? SI_KERNEL : SI_TIMER, std::max(id, 0), value},
              find_thread(thread));
}

void install_timer_calls() {
  handle(SYS_alarm, sys_alarm);
  handle(SYS_setitimer, sys_setitimer);
  handle(SYS_getitimer,
         [](int which, itimerval* old) { return sys_setitimer(which, nullptr, old); });
  handle(SYS_timer_create, sys_timer_create);
  handle(SYS_timer_settime, sys_timer_settime);
  handle(SYS_timer_gettime,
         [](int id, itimerspec* old) { return sys_timer_settime(id, 0, nullptr, old); });
  handle(SYS_timer_getoverrun, [](int id) { return find_timer(id) ? 0 : -EINVAL; });
  handle(SYS_timer_delete, sys_timer_delete);
}

}  // namespace logquake::loader
