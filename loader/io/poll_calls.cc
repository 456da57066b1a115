// poll and select.
#include <poll.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <span>
#include <vector>

#include "loader/base/calls.h"
#include "loader/io/descriptors.h"
#include "loader/threads/scheduler.h"
#include "loader/threads/signals.h"

namespace logquake::loader {
namespace {

long poll_until(std::span<pollfd> entries, long deadline) {
  long count = 0;
  for (auto& entry : entries) {
    entry.revents = 0;
    if (entry.fd < 0) continue;
    const auto* description = description_at(entry.fd);
    unsigned ready = description ? description->readiness() : POLLNVAL;
    if (ready & POLLIN) ready |= POLLRDNORM;
    if (ready & POLLOUT) ready |= POLLWRNORM;
    entry.revents = static_cast<short>(ready & (entry.events | POLLERR | POLLHUP | POLLNVAL));
    if (entry.revents != 0) ++count;
  }
  return count > 0 ? count : block_on_io(deadline);
}

// Each set has one bit for each descriptor below `limit`.
long select_until(int limit, const std::array<std::uint64_t*, 3>& sets, long deadline) {
  constexpr std::array<unsigned, 3> events{POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR, POLLPRI};
  if (limit < 0) return -EINVAL;
  limit = std::min(limit, max_descriptors);
  const int words = (limit + 63) / 64;
  std::vector<std::uint64_t> ready(sets.size() * words);
  long count = 0;
  for (std::size_t set = 0; set < sets.size(); ++set) {
    for (int fd = 0; sets[set] && fd < limit; ++fd) {
      const auto bit = std::uint64_t{1} << fd % 64;
      if (!(sets[set][fd / 64] & bit)) continue;
      if (!description_at(fd)) return -EBADF;
      if (!(description_at(fd)->readiness() & events[set])) continue;
      ready[set * words + fd / 64] |= bit;
      ++count;
    }
  }
  if (count == 0 && block_on_io(deadline) == call_blocked) return call_blocked;
  for (std::size_t set = 0; set < sets.size(); ++set) {
    if (sets[set]) std::ranges::copy_n(ready.data() + set * words, words, sets[set]);
  }
  return count;
}

// Linux leaves the time that was not slept in the timeout.
long sys_pselect(int limit, std::uint64_t* in, std::uint64_t* out, std::uint64_t* urgent,
                 timespec* timeout, const SignalSet* const* mask) {
  if (mask) mask_during_call(*mask);
  current->call.remaining = timeout;
  const long count = select_until(limit, {in, out, urgent}, deadline_after(timeout));
  if (timeout && count >= 0 && current->call.is_active)
    *timeout = to_timespec(std::max(current->call.deadline - machine.now, 0L));
  return count;
}

long sys_select(int limit, std::uint64_t* in, std::uint64_t* out, std::uint64_t* urgent,
                timeval* timeout) {
  const long count = select_until(limit, {in, out, urgent}, deadline_after(timeout));
  if (timeout && count >= 0 && current->call.is_active)
    *timeout = to_timeval(std::max(current->call.deadline - machine.now, 0L));
  return count;
}

}  // namespace

void install_poll_calls() {
  handle(SYS_poll, [](pollfd* entries, unsigned count, int timeout_ms) {
    return poll_until({entries, count},
                      timeout_ms < 0 ? never : machine.now + timeout_ms * millisecond);
  });
  handle(SYS_ppoll,
         [](pollfd* entries, unsigned count, const timespec* timeout, const SignalSet* mask) {
           mask_during_call(mask);
           return poll_until({entries, count}, deadline_after(timeout));
         });
  handle(SYS_select, sys_select);
  handle(SYS_pselect6, sys_pselect);
}

}  // namespace logquake::loader
