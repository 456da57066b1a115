#include "loader/threads/futex.h"

#include <linux/futex.h>
#include <sys/syscall.h>

#include <cerrno>
#include <ctime>

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/base/machine.h"
#include "loader/process/address_space.h"
#include "loader/threads/scheduler.h"

namespace logquake::loader {
namespace {

long next_futex_ticket = 0;

FutexKey key_of(const int* word) {
  const auto address = word_cast<long>(word);
  const auto* mapping = mapping_at(address);
  if (mapping && mapping->is_shared)
    return {mapping->inode.get(), mapping->offset + address - mapping->start};
  return {&own_space(), address};
}

Thread* first_waiter(const int* word, unsigned bits) {
  const auto key = key_of(word);
  Thread* first = nullptr;
  for (const auto& thread : threads) {
    const auto& call = thread->call;
    if (call.futex == key && (call.futex_bits & bits) &&
        (!first || call.futex_ticket < first->call.futex_ticket))
      first = thread.get();
  }
  return first;
}

long wait_on_futex(const int* word, int expected, long deadline, unsigned bits) {
  if (*word != expected) return -EAGAIN;
  current->call.futex = key_of(word);
  current->call.futex_bits = bits;
  current->call.futex_ticket = next_futex_ticket++;
  return block(ThreadState::on_futex, deadline);
}

long requeue(const int* from, int wake_count, const int* to, int move_count) {
  long count = wake_count > 0 ? wake_futex(from, wake_count) : 0;
  for (; move_count > 0 && from != to; --move_count, ++count) {
    Thread* waiter = first_waiter(from, ~0U);
    if (!waiter) break;
    waiter->call.futex = key_of(to);
  }
  return count;
}

long sys_futex(const int* word, int operation, int value, const timespec* timeout, const int* other,
               int extra) {
  switch (operation & FUTEX_CMD_MASK) {
    case FUTEX_WAIT:
      return wait_on_futex(word, value, deadline_after(timeout), ~0U);
    case FUTEX_WAIT_BITSET:
      return wait_on_futex(word, value, deadline_at(timeout, operation & FUTEX_CLOCK_REALTIME),
                           extra);
    case FUTEX_WAKE:
      return wake_futex(word, value);
    case FUTEX_WAKE_BITSET:
      return wake_futex(word, value, extra);
    case FUTEX_CMP_REQUEUE:
      if (*word != extra) return -EAGAIN;
      [[fallthrough]];
    case FUTEX_REQUEUE:
      return requeue(word, value, other, static_cast<int>(word_cast<long>(timeout)));
    default:
      return refuse("futex (priority inheritance and FUTEX_WAKE_OP)", ENOSYS);
  }
}

}  // namespace

long wake_futex(const int* word, int count, unsigned bits) {
  long woken = 0;
  while (Thread* waiter = first_waiter(word, bits)) {
    complete_call(*waiter, 0);
    if (++woken >= count) break;
  }
  return woken;
}

void install_futex_calls() { handle(SYS_futex, sys_futex); }

}  // namespace logquake::loader
