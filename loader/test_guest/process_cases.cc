// Time, threads, signals, memory and randomness.
#include <fcntl.h>
#include <poll.h>
#include <semaphore.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/syscall.h>
#include <sys/time.h>

#include <array>
#include <atomic>
#include <csignal>
#include <cstdlib>
#include <ctime>
#include <random>
#include <string>
#include <thread>

#include "loader/test_guest/guest.h"

namespace logquake::guest {
namespace {

std::atomic<int> last_signal;
void note_signal(int number) { last_signal = number; }

void clocks() {
  const long start = clock_ms();
  const long wall = clock_ms(CLOCK_REALTIME);
  require(sleep(3600) == 0 && has_taken(3'600'000, start) && time(nullptr) == wall / 1000 + 3600);
  while (clock_ms() < start + 3'600'100) {
  }
  std::printf("%llu\n", __builtin_ia32_rdtsc());
}

void sleep_on_wall_clock() {
  const timespec until{time(nullptr) + 100, 0};
  clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &until, nullptr);
}

void threads() {
  sem_t finished;
  sem_init(&finished, 0, 0);
  for (const char* name : {"a", "b", "c"}) {
    std::thread([name, &finished] {
      thread_local int count = 0;
      for (int step = 0; step < 300; ++step) require(put(1, name) && count++ == step);
      sem_post(&finished);
    }).detach();
  }
  for (int each = 0; each < 3; ++each) require(sem_wait(&finished) == 0);
  const timespec until{time(nullptr) + 5, 0};
  require(fails_with(ETIMEDOUT, sem_timedwait(&finished, &until)) && time(nullptr) == until.tv_sec);
}

void signals() {
  std::signal(SIGALRM, note_signal);
  alarm(2);
  timespec rest{10, 0};
  require(fails_with(EINTR, nanosleep(&rest, &rest)) && rest.tv_sec == 8 &&
          last_signal.exchange(0) == SIGALRM);

  const sigset_t none{};
  sigset_t set{};
  sigaddset(&set, SIGALRM);
  sigprocmask(SIG_BLOCK, &set, nullptr);
  require(raise(SIGALRM) == 0 && last_signal == 0);
  require(fails_with(EINTR, ppoll(nullptr, 0, nullptr, &none)) &&
          last_signal.exchange(0) == SIGALRM);
  alarm(1);
  require(fails_with(EINTR, sigsuspend(&none)) && last_signal.exchange(0) == SIGALRM);
  alarm(10);
  require(fails_with(EAGAIN, sigtimedwait(&set, nullptr, &rest)));
  require(sigtimedwait(&set, nullptr, &rest) == SIGALRM && last_signal == 0);
  alarm(1);
  require(take(signalfd(-1, &set, 0)).front() == SIGALRM);
}

void restarted_calls() {
  static std::array<int, 2> ends;
  require(pipe(ends.data()) == 0);
  std::signal(SIGALRM, [](int) { put(ends[1], "late"); });
  alarm(1);
  require(take(ends[0]) == "late");
}

void graceful_stop() {
  std::signal(SIGTERM, note_signal);
  std::puts("ready");
  require(isatty(1) == 0 && fails_with(EINTR, pause()) && last_signal == SIGTERM);
}

void memory() {
  static auto* page =
      static_cast<char*>(mmap(nullptr, 4096, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0));
  require(fails_with(EFAULT, write(1, page, 1)) && fails_with(EFAULT, open(page, O_RDONLY)));
  std::signal(SIGSEGV, [](int) { mprotect(page, 4096, PROT_READ | PROT_WRITE); });
  *page = 'x';
  auto* grown = static_cast<char*>(mremap(page, 4096, 1 << 20, MREMAP_MAYMOVE));
  require(*grown == 'x' && madvise(grown, 4096, MADV_FREE) == 0 && *grown == 0);
  std::printf("%p %p %p\n", static_cast<void*>(grown), static_cast<void*>(&grown), sbrk(0));
}

void randomness() {
  long number = 0;
  require(getrandom(&number, sizeof number, 0) == sizeof number);
  std::printf("%ld %u %d\n", number, std::random_device()(), getpid());
  put(1, take(open("/dev/urandom", O_RDONLY)));
}

void unsupported_calls() {
  for (int each = 0; each < 2; ++each)
    require(fails_with(ENOSYS, syscall(SYS_ptrace, 0)) &&
            fails_with(ENOSYS, syscall(SYS_msgget, 0, 0)));
}

void timers_and_limits() {
  std::signal(SIGUSR1, note_signal);
  sigevent event{.sigev_signo = SIGUSR1, .sigev_notify = SIGEV_SIGNAL};
  timer_t timer{};
  const itimerspec once{{}, {2, 0}};
  const itimerval profile{{0, 1000}, {0, 1000}};
  const long start = clock_ms();
  require(timer_create(CLOCK_MONOTONIC, &event, &timer) == 0 &&
          setitimer(ITIMER_PROF, &profile, nullptr) == 0);
  require(timer_settime(timer, 0, &once, nullptr) == 0 && fails_with(EINTR, pause()));
  require(last_signal == SIGUSR1 && has_taken(2000, start) && timer_delete(timer) == 0);
  const rlimit raised{10'000, 20'000};
  require(fails_with(EBADF, dup2(1, 9999)) && setrlimit(RLIMIT_NOFILE, &raised) == 0 &&
          dup2(1, 9999) == 9999);
}

void busy_loop() {
  while (last_signal == 0) {
  }
}

void flood() {
  const std::string line(1 << 16, 'x');
  while (put(1, line)) {
  }
}

}  // namespace

Cases process_cases() {
  return {{"Clocks", clocks},
          {"SleepOnWallClock", sleep_on_wall_clock},
          {"Threads", threads},
          {"Signals", signals},
          {"RestartedCalls", restarted_calls},
          {"GracefulStop", graceful_stop},
          {"Memory", memory},
          {"Randomness", randomness},
          {"UnsupportedCalls", unsupported_calls},
          {"TimersAndLimits", timers_and_limits},
          {"BusyLoop", busy_loop},
          {"Flood", flood},
          {"Abort", [] { std::abort(); }}};
}

}  // namespace logquake::guest
