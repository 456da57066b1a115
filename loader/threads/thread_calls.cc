// Starting and ending threads. Child processes are refused.
#include <asm/prctl.h>
#include <sched.h>
#include <sys/syscall.h>

#include <cerrno>
#include <cstddef>
#include <memory>
#include <string_view>
#include <utility>

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/base/machine.h"
#include "loader/base/text.h"
#include "loader/process/exec.h"
#include "loader/threads/futex.h"
#include "loader/threads/scheduler.h"

namespace logquake::loader {
namespace {

constexpr std::size_t max_threads = 4096;
int next_thread_id = process_id + 1;

long refuse_child_process() {
  // Libraries often manage without their child process. A shell script does not.
  for (const std::string_view shell : {"sh", "ash", "bash", "busybox", "dash", "ksh", "zsh"}) {
    if (base_name(executable_path()) == shell)
      fail(
          "the shell script starts a child process (a command without exec, a pipe or $(...)), "
          "which cannot be simulated: put the final command in `command` and its variables in "
          "`env`, or use only shell builtins and end with `exec`");
  }
  return refuse("fork (child processes)", ENOSYS);
}

long sys_clone(long flags, long stack, int* parent_id, int* child_id, long thread_pointer) {
  if (!(flags & CLONE_THREAD)) return refuse_child_process();
  if (threads.size() == max_threads) return refuse("more than 4096 threads", EAGAIN);
  auto thread = std::make_unique<Thread>();
  thread->id = next_thread_id++;
  thread->blocked_signals = current->blocked_signals;
  thread->registers = current->registers;
  thread->registers[REG_RSP] = stack;
  thread->registers[REG_RAX] = 0;
  thread->vector_registers.assign(live_vector_registers.begin(), live_vector_registers.end());
  thread->thread_pointer = flags & CLONE_SETTLS ? thread_pointer : current->thread_pointer;
  if (flags & CLONE_PARENT_SETTID) *parent_id = thread->id;
  if (flags & CLONE_CHILD_SETTID) *child_id = thread->id;
  if (flags & CLONE_CHILD_CLEARTID) thread->clear_on_exit = child_id;
  return threads.emplace_back(std::move(thread))->id;
}

long sys_exit(unsigned char code) {
  if (threads.size() == 1) exit_program(code);
  if (int* word = std::exchange(current->clear_on_exit, nullptr)) {
    *word = 0;
    wake_futex(word, 1);
  }
  current->state = ThreadState::exited;
  current->blocked_signals = ~SignalSet{0};
  return registers_replaced;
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
  for (const int call : {SYS_fork, SYS_vfork}) handle(call, refuse_child_process);
  for (const int call : {SYS_wait4, SYS_waitid}) handle(call, [] { return -ECHILD; });
  handle(SYS_exit, sys_exit);
  handle(SYS_exit_group, [](unsigned char code) -> long { exit_program(code); });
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
