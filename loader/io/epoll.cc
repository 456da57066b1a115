#include "loader/io/epoll.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <memory>
#include <vector>

#include "loader/base/calls.h"
#include "loader/threads/scheduler.h"
#include "loader/threads/signals.h"

namespace logquake::loader {
namespace {

struct Watch {
  int fd;
  const Description* target;
  epoll_event interest;
  long reported_change = 0;  // zero until the first event

  unsigned events() const {
    if ((interest.events & EPOLLONESHOT) && reported_change != 0) return 0;
    // These two have no notifications of their own, so they are always level-triggered.
    if ((interest.events & EPOLLET) && reported_change == target->change_count &&
        target->kind() != DescriptionKind::epoll && target->kind() != DescriptionKind::signals)
      return 0;
    return target->readiness() & (interest.events | POLLERR | POLLHUP);
  }
};

class Epoll;
std::vector<Epoll*> epolls;

class Epoll final : public Description {
 public:
  static constexpr auto own_kind = DescriptionKind::epoll;

  Epoll() { epolls.push_back(this); }
  ~Epoll() override { std::erase(epolls, this); }

  DescriptionKind kind() const override { return own_kind; }
  unsigned readiness() const override {
    return std::ranges::any_of(watches_, &Watch::events) ? POLLIN : 0;
  }

  long control(int operation, int fd, const epoll_event* interest) {
    const auto* target = description_at(fd);
    if (!target) return -EBADF;
    if (target == this) return -EINVAL;
    if (target->kind() == DescriptionKind::file) return -EPERM;
    const auto found = std::ranges::find_if(
        watches_, [&](const Watch& watch) { return watch.fd == fd && watch.target == target; });
    if (operation == EPOLL_CTL_ADD) {
      if (found != watches_.end()) return -EEXIST;
      watches_.push_back({fd, target, *interest});
    } else if (found == watches_.end()) {
      return -ENOENT;
    } else if (operation == EPOLL_CTL_MOD) {
      *found = {fd, target, *interest};
    } else {
      watches_.erase(found);
    }
    notify();
    return 0;
  }

  long collect(epoll_event* events, int capacity) {
    long count = 0;
    auto watch = watches_.begin();
    for (; watch != watches_.end() && count < capacity; ++watch) {
      if (const auto ready = watch->events()) {
        events[count++] = {ready, watch->interest.data};
        watch->reported_change = watch->target->change_count;
      }
    }
    std::rotate(watches_.begin(), watch,
                watches_.end());  // those that did not fit come first next time
    return count;
  }

  void remove(const Description& target) {
    std::erase_if(watches_, [&](const Watch& watch) { return watch.target == &target; });
  }

 private:
  std::vector<Watch> watches_;
};

long sys_epoll_create1(int flags) {
  return add_descriptor(std::make_unique<Epoll>(), flags | O_RDWR);
}

long sys_epoll_pwait(int fd, epoll_event* events, int capacity, int timeout_ms,
                     const SignalSet* mask) {
  auto* epoll = description_as<Epoll>(fd);
  if (!epoll) return -EBADF;
  if (capacity <= 0) return -EINVAL;
  mask_during_call(mask);
  const long count = epoll->collect(events, capacity);
  return count > 0 ? count
                   : block_on_io(timeout_ms < 0 ? never : machine.now + timeout_ms * millisecond);
}

}  // namespace

void remove_from_epolls(const Description& description) {
  for (auto* epoll : epolls) epoll->remove(description);
}

void install_epoll_calls() {
  handle(SYS_epoll_create, [] { return sys_epoll_create1(0); });
  handle(SYS_epoll_create1, sys_epoll_create1);
  handle(SYS_epoll_ctl, [](int fd, int operation, int target, const epoll_event* interest) {
    auto* epoll = description_as<Epoll>(fd);
    return epoll ? epoll->control(operation, target, interest) : -EBADF;
  });
  handle(SYS_epoll_pwait, sys_epoll_pwait);
  handle(SYS_epoll_wait, [](int fd, epoll_event* events, int capacity, int timeout_ms) {
    return sys_epoll_pwait(fd, events, capacity, timeout_ms, nullptr);
  });
}

}  // namespace logquake::loader
