// Descriptors that deliver events: eventfd, timerfd and signalfd.
#include <fcntl.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/signalfd.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>

#include <cerrno>
#include <cstdint>
#include <cstring>
#include <ctime>
#include <memory>
#include <span>
#include <string_view>

#include "loader/base/calls.h"
#include "loader/base/text.h"
#include "loader/io/descriptors.h"
#include "loader/threads/signals.h"
#include "loader/threads/timer.h"

namespace logquake::loader {
namespace {

class EventCounter : public Description {
 public:
  EventCounter(std::uint64_t count, bool is_semaphore)
      : count_(count), is_semaphore_(is_semaphore) {}

  unsigned readiness() const override { return POLLOUT | (count_ > 0 ? POLLIN : 0); }

  long read(std::span<char> to, int /*flags*/) override {
    if (to.size() < sizeof count_) return -EINVAL;
    if (count_ == 0) return -EAGAIN;
    const std::uint64_t taken = is_semaphore_ ? 1 : count_;
    count_ -= taken;
    return bytes_of(taken).copy(to.data(), to.size());
  }

  long write(std::string_view bytes, int /*flags*/) override {
    std::uint64_t added = 0;
    if (bytes.size() < sizeof added) return -EINVAL;
    std::memcpy(&added, bytes.data(), sizeof added);
    count_ += added;
    notify();
    return sizeof added;
  }

 protected:
  std::uint64_t count_;

 private:
  bool is_semaphore_;
};

class TimerCounter final : public EventCounter, Timer {
 public:
  static constexpr auto own_kind = DescriptionKind::timer;

  explicit TimerCounter(int clock) : EventCounter(0, false), clock_(clock) {}

  DescriptionKind kind() const override { return own_kind; }
  unsigned readiness() const override { return EventCounter::readiness() & POLLIN; }

  using Timer::setting;

  void restart(const itimerspec& value, bool is_absolute) {
    count_ = 0;
    set(value, clock_, is_absolute);
  }

 private:
  void on_expiry(long count) override {
    count_ += count;
    notify();
  }

  int clock_;
};

class SignalReader final : public Description {
 public:
  static constexpr auto own_kind = DescriptionKind::signals;

  DescriptionKind kind() const override { return own_kind; }
  unsigned readiness() const override { return has_pending_signal(signals) ? POLLIN : 0; }

  long read(std::span<char> to, int /*flags*/) override {
    signalfd_siginfo info{};
    if (to.size() < sizeof info) return -EINVAL;
    const auto taken = take_pending_signal(signals);
    if (taken.si_signo == 0) return -EAGAIN;
    info.ssi_signo = taken.si_signo;
    info.ssi_code = taken.si_code;
    info.ssi_pid = taken.si_pid;
    info.ssi_status = taken.si_status;
    return bytes_of(info).copy(to.data(), to.size());
  }

  SignalSet signals = 0;
};

long sys_eventfd(unsigned count, int flags) {
  return add_descriptor(std::make_unique<EventCounter>(count, flags & EFD_SEMAPHORE),
                        (flags & ~EFD_SEMAPHORE) | O_RDWR);
}

long sys_timerfd_settime(int fd, int flags, const itimerspec* value, itimerspec* old) {
  auto* timer = description_as<TimerCounter>(fd);
  if (!timer) return -EBADF;
  const auto before = timer->setting();
  if (value) timer->restart(*value, flags & TFD_TIMER_ABSTIME);
  if (old) *old = before;
  return 0;
}

long sys_signalfd(int fd, const SignalSet* signals, long /*size*/, int flags) {
  if (fd == -1) fd = static_cast<int>(add_descriptor(std::make_unique<SignalReader>(), flags));
  auto* reader = description_as<SignalReader>(fd);
  if (!reader) return -EBADF;
  reader->signals = *signals;
  return fd;
}

}  // namespace

void install_event_calls() {
  handle(SYS_eventfd, [](unsigned count) { return sys_eventfd(count, 0); });
  handle(SYS_eventfd2, sys_eventfd);
  handle(SYS_signalfd4, sys_signalfd);
  handle(SYS_timerfd_create, [](int clock, int flags) {
    return add_descriptor(std::make_unique<TimerCounter>(clock), flags);
  });
  handle(SYS_timerfd_settime, sys_timerfd_settime);
  handle(SYS_timerfd_gettime,
         [](int fd, itimerspec* old) { return sys_timerfd_settime(fd, 0, nullptr, old); });
}

}  // namespace logquake::loader
