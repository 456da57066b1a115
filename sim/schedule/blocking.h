// How a task blocks, in the frame of the call that blocks it. A jump to another stack leaves the
// processor's prediction of returns off by one for every frame between the jump and the program, so
// there are to be as few as possible: see docs/adr/0006-the-cost-of-an-event.md. Internal to sim.
#pragma once

#include <limits>

#include "sim/schedule/scheduler.h"
#include "sim/schedule/stack_jump.h"
#include "sim/schedule/sync.h"

namespace logquake::sim {

[[gnu::always_inline]] inline void Scheduler::switch_to(Task* task) {
  FiberContext& from = current_ != nullptr ? current_->context : main_;
  FiberContext& to = task != nullptr ? task->context : main_;
  current_ = task;
#ifdef LOGQUAKE_ASAN
  switch_fiber(from, to, *exceptions_);
#else
  from.exceptions = *exceptions_;
  *exceptions_ = to.exceptions;
  detail::jump_stack(&from.resume_point, to.resume_point);
#endif
}

[[gnu::always_inline]] inline Wake Scheduler::park(std::int64_t deadline, std::string_view what) {
  Task& self = *current_;
  self.parked = true;
  self.waiting_for = what;
  if (deadline != std::numeric_limits<std::int64_t>::max())
    wheel_.push(self.wake, deadline + held_back(self));
  Task* next = next_task();
  if (next != &self) switch_to(next);
  if (self.killed) [[unlikely]] {
    dies_here();
    return Wake::timed_out;
  }
  return self.outcome;
}

inline bool Scheduler::holds_back(const Task& task) const {
  return strategy_.kind != Strategy::Kind::fifo && task.node->is_held_back();
}

[[gnu::always_inline]] inline std::int64_t Scheduler::held_back(Task& task) {
  if (!holds_back(task)) return 0;
  const auto occurrence = task.occurrence++;
  if (strategy_.kind == Strategy::Kind::random && Strategy::lets_run(task.draws.at(occurrence)))
    return 0;
  return strategy_.hold(seed_, task.name_hash, occurrence).count();
}

[[gnu::always_inline]] inline Task* Scheduler::unpark_into(Task& task) {
  if (holds_back(task) || task.node->is_hindered()) {
    unpark(task);
    return nullptr;
  }
  task.parked = false;
  task.outcome = Wake::signalled;
  if (task.wake.is_queued()) wheel_.remove(task.wake);
  return &task;
}

namespace detail {

inline void WaitQueue::leave(Task& task) {
  (task.wait_previous != nullptr ? task.wait_previous->wait_next : first_) = task.wait_next;
  (task.wait_next != nullptr ? task.wait_next->wait_previous : last_) = task.wait_previous;
  task.wait_previous = task.wait_next = nullptr;
  task.waiting_in = nullptr;
}

[[gnu::always_inline]] inline Task* WaitQueue::wake_one_into() {
  Task& task = *first_;
  leave(task);
  return task.scheduler->unpark_into(task);
}

[[gnu::always_inline]] inline bool WaitQueue::wait_until(Scheduler& scheduler,
                                                         std::int64_t deadline,
                                                         std::string_view what) {
  Task& task = *scheduler.current();
  task.waiting_in = this;
  task.wait_previous = last_;
  task.wait_next = nullptr;
  (last_ != nullptr ? last_->wait_next : first_) = &task;
  last_ = &task;
  return scheduler.park(deadline, what) == Wake::signalled;
}

}  // namespace detail
}  // namespace logquake::sim
