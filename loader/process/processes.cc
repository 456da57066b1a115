#include "loader/process/processes.h"

#include <sys/resource.h>
#include <sys/wait.h>

#include <algorithm>
#include <csignal>
#include <memory>
#include <utility>

#include "loader/base/channel.h"
#include "loader/process/memory.h"

namespace logquake::loader {
namespace {

int last_task_id = init_process_id;

// Process 1 adopts them, and waits for each at once.
void abandon_children(const Process& parent) {
  for (const auto& child : processes) {
    if (child->parent != parent.id) continue;
    child->parent = init_process_id;
    send_signal(*child, child->parent_death_signal);
  }
}

bool is_awaited(const Process& child) {
  const auto* parent = find_process(child.parent);
  if (!parent) return false;
  const auto& action = parent->signal_actions[SIGCHLD];
  return action.handler != ignoring_handler && !(action.flags & SA_NOCLDWAIT);
}

[[noreturn]] void end_own_process(int code, int signal) {
  auto& process = own_process();
  if (process.id == main_process_id) exit_program(signal != 0 ? 128 + signal : code);
  close_descriptors(0, max_descriptors);
  process.timers.clear();
  release_vfork_waiter(process);
  remove_threads(process, nullptr);
  --std::exchange(process.space, nullptr)->users;
  abandon_children(process);
  report_to_parent(process, W_EXITCODE(code, signal), signal != 0 ? CLD_KILLED : CLD_EXITED,
                   signal != 0 ? signal : code);
  if (!is_awaited(process)) process.parent = init_process_id;
  std::erase_if(processes, [](const auto& each) {
    return each->is_zombie() && each->parent == init_process_id;
  });
  continue_with_next_thread();
}

}  // namespace

Process* find_process(int id) {
  if (id == 0) return &own_process();
  const auto found = std::ranges::find(processes, id, &Process::id);
  return found == processes.end() ? nullptr : found->get();
}

void start_main_process() {
  auto& process = *processes.emplace_back(std::make_unique<Process>());
  process.id = next_task_id();
  process.space = host_state().space = new AddressSpace{.users = 1};
  process.limits.fill({RLIM_INFINITY, RLIM_INFINITY});
  process.limits[RLIMIT_STACK].rlim_cur = stack_bytes;
  process.limits[RLIMIT_NOFILE] = {4096, max_descriptors};
  process.limits[RLIMIT_CORE].rlim_cur = 0;
  current = process.space->loaded = threads.emplace_back(std::make_unique<Thread>()).get();
  current->process = &process;
}

int next_task_id() { return ++last_task_id; }

void report_to_parent(Process& child, int wait_status, int code, int value) {
  child.wait_status = wait_status;
  auto* parent = find_process(child.parent);
  if (!parent) return;
  for (const auto& thread : threads) {
    if (thread->process == parent && thread->state == ThreadState::on_child)
      thread->state = ThreadState::retrying;
  }
  if (child.is_zombie() || !(parent->signal_actions[SIGCHLD].flags & SA_NOCLDSTOP))
    send_signal(*parent, SIGCHLD, {code, child.id, value});
}

void release_vfork_waiter(Process& child) {
  if (auto* waiter = find_thread(std::exchange(child.vfork_waiter, 0)))
    complete_call(*waiter, child.id);
}

void reap(const Process& child) {
  std::erase_if(processes, [&](const auto& each) { return each.get() == &child; });
}

void exit_process(int code) { end_own_process(code, 0); }

void die_of_signal(int number) { end_own_process(0, number); }

}  // namespace logquake::loader
