// Starting and ending threads and processes.
#include <asm/prctl.h>
#include <sched.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstddef>
#include <memory>
#include <utility>

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/base/machine.h"
#include "loader/process/processes.h"
#include "loader/threads/futex.h"
#include "loader/threads/scheduler.h"

namespace logquake::loader {
namespace {

constexpr std::size_t max_threads = 4096;
constexpr long max_running_processes = 256;
constexpr std::size_t max_processes = 4096;  // with zombies

long limit_error(bool is_process) {
  if (threads.size() >= max_threads) return refuse("more than 4096 threads", EAGAIN);
  if (!is_process) return 0;
  if (processes.size() >= max_processes)
    return refuse("more than 4096 processes (children have ended, and nothing waits for them)",
                  EAGAIN);
  const auto running = std::ranges::count(processes, false, &Process::is_zombie);
  return running >= max_running_processes ? refuse("more than 256 processes", EAGAIN) : 0;
}

Process& add_child_process(int id, AddressSpace& space) {
  auto& child = *processes.emplace_back(std::make_unique<Process>());
  static_cast<Heritage&>(child) = own_process();
  child.id = id;
  child.parent = own_process().id;
  child.started = machine.now;
  child.space = &space;
  ++space.users;
  return child;
}

Thread& add_thread(int id, Process& process) {
  auto& thread = *threads.emplace_back(std::make_unique<Thread>());
  thread.id = id;
  thread.process = &process;
  thread.name = current->name;
  thread.blocked_signals = current->blocked_signals;
  thread.thread_pointer = current->thread_pointer;
  thread.registers = current->registers;
  thread.registers[REG_RAX] = 0;
  thread.vector_registers.assign(live_vector_registers.begin(), live_vector_registers.end());
  return thread;
}

// A child of vfork runs in its parent's real process, and gets one of its own at execve.
long sys_clone(long flags, long stack, int* parent_id, int* child_id, long thread_pointer) {
  constexpr long namespaces =
      CLONE_NEWNS | CLONE_NEWUSER | CLONE_NEWPID | CLONE_NEWNET | CLONE_NEWIPC | CLONE_NEWUTS;
  const bool is_process = !(flags & CLONE_THREAD);
  if (flags & namespaces) return -EPERM;
  if (flags & CLONE_PIDFD) return -EINVAL;
  if (is_process && (flags & (CLONE_FILES | CLONE_FS | CLONE_SIGHAND)))
    return refuse("clone (processes that share descriptors or signal handlers)", EINVAL);
  if (const long error = limit_error(is_process)) return error;

  const int id = next_task_id();
  auto* const parent_space = &own_space();
  auto* const space = flags & CLONE_VM ? parent_space : fork_address_space();
  if (space == &own_space() && (flags & CLONE_CHILD_SETTID)) *child_id = id;
  if (&own_space() != parent_space) continue_with_current_thread();

  auto& thread = add_thread(id, is_process ? add_child_process(id, *space) : own_process());
  if (stack != 0) thread.registers[REG_RSP] = stack;
  if (is_process) thread.signal_stack = current->signal_stack;
  if (flags & CLONE_SETTLS) thread.thread_pointer = thread_pointer;
  if (flags & CLONE_PARENT_SETTID) *parent_id = id;
  if (flags & CLONE_CHILD_CLEARTID) thread.clear_on_exit = child_id;
  if (!(flags & CLONE_VFORK)) return id;
  thread.process->vfork_waiter = current->id;
  return block(ThreadState::uninterruptible, never);
}

long sys_exit(unsigned char code) {
  if (std::ranges::count(threads, &own_process(), &Thread::process) == 1) exit_process(code);
  if (int* word = current->clear_on_exit) {
    *word = 0;
    wake_futex(word, 1);
  }
  remove_current_thread();
  continue_with_next_thread();
}

long sys_arch_prctl(int operation, long* address) {
  if (operation == ARCH_GET_FS) {
    *address = current->thread_pointer;
  } else if (operation == ARCH_SET_FS) {
    current->thread_pointer = word_cast<long>(address);
  } else {
    return -EINVAL;
  }
  return 0;
}

}  // namespace

void install_thread_calls() {
  handle(SYS_clone, sys_clone);
  handle(SYS_fork, [] { return sys_clone(SIGCHLD, 0, nullptr, nullptr, 0); });
  handle(SYS_vfork,
         [] { return sys_clone(CLONE_VM | CLONE_VFORK | SIGCHLD, 0, nullptr, nullptr, 0); });
  handle(SYS_exit, sys_exit);
  handle(SYS_exit_group, [](unsigned char code) -> long { exit_process(code); });
  handle(SYS_arch_prctl, sys_arch_prctl);
  handle(SYS_gettid, [] { return current->id; });
  handle(SYS_sched_yield,
         [] { return block(ThreadState::asleep, machine.now + 10 * microsecond); });
  handle(SYS_set_tid_address, [](int* word) {
    current->clear_on_exit = word;
    return current->id;
  });
}

}  // namespace logquake::loader
