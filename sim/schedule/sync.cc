#include "sim/schedule/sync.h"

#include "sim/base/hot.h"
#include "sim/schedule/blocking.h"
#include "sim/schedule/scheduler.h"

namespace logquake::sim {
namespace detail {

WaitQueue::~WaitQueue() {
  while (first_ != nullptr)
    leave(*first_);  // whoever still waits here has only its death to wait for
}

LOGQUAKE_HOT bool WaitQueue::wait(Node& node, Duration timeout, std::string_view what) {
  if (!node.scheduler_.may_block()) return false;
  return wait_until(node.scheduler_, node.deadline(timeout), what);
}

void WaitQueue::wake_one() {
  if (first_ == nullptr) return;
  Task& task = *first_;
  leave(task);
  task.scheduler->unpark(task);
}

namespace {

// Separate from wake_all(), so that an empty queue costs no stack frame.
LOGQUAKE_HOT void wake_each(WaitQueue& queue, Task* const& first) {
  do {
    queue.wake_one();
  } while (first != nullptr);
}

}  // namespace

void WaitQueue::wake_all() {
  if (first_ != nullptr) wake_each(*this, first_);
}

}  // namespace detail

bool Signal::is_unwinding() const { return node_.is_current_task_dead(); }

}  // namespace logquake::sim
