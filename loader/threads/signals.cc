#include "loader/threads/signals.h"

#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cerrno>
#include <csignal>
#include <cstddef>
#include <cstring>
#include <ctime>
#include <optional>
#include <utility>

#include "loader/base/calls.h"
#include "loader/base/machine.h"
#include "loader/process/processes.h"

namespace logquake::loader {
namespace {

// The kernel's layout, which differs from the C library's.
struct SignalFrame {
  unsigned long flags;
  void* link;
  stack_t stack;
  mcontext_t context;
  SignalSet mask;
  siginfo_t info;
};

constexpr SignalSet unblockable = only(SIGKILL) | only(SIGSTOP);
constexpr SignalSet stopping = only(SIGSTOP) | only(SIGTSTP) | only(SIGTTIN) | only(SIGTTOU);

bool is_ignored(const Process& process, int number) {
  constexpr auto by_default =
      only(SIGCHLD) | only(SIGURG) | only(SIGWINCH) | only(SIGCONT) | stopping;
  const long handler = process.signal_actions[number].handler;
  return handler == ignoring_handler || (handler == default_handler && (by_default & only(number)));
}

SignalSet deliverable_to(const Thread& thread) { return ~thread.blocked_signals | unblockable; }

bool is_restartable(const Thread& thread) {
  constexpr auto calls = std::to_array<greg_t>(
      {SYS_read, SYS_readv, SYS_recvfrom, SYS_recvmsg, SYS_write, SYS_writev, SYS_sendto,
       SYS_sendmsg, SYS_sendfile, SYS_accept, SYS_accept4, SYS_connect, SYS_futex, SYS_wait4,
       SYS_waitid, SYS_flock, SYS_fcntl, SYS_open, SYS_openat});
  return thread.call.deadline == never && std::ranges::count(calls, thread.registers[REG_RAX]) > 0;
}

void stop_or_continue(Process& process, int number) {
  const bool stops =
      (stopping & only(number)) && process.signal_actions[number].handler == default_handler;
  if (stops && !process.is_stopped) {
    process.is_stopped = true;
    report_to_parent(process, W_STOPCODE(number), CLD_STOPPED, number);
  } else if (number == SIGCONT && std::exchange(process.is_stopped, false)) {
    constexpr int continued_status = 0xffff;
    report_to_parent(process, continued_status, CLD_CONTINUED, number);
  }
}

stack_t signal_stack_status() {
  stack_t stack = current->signal_stack;
  const std::size_t height = current->registers[REG_RSP] - word_cast<long>(stack.ss_sp);
  stack.ss_flags = height < stack.ss_size ? SS_ONSTACK : 0;
  if (stack.ss_size == 0) stack.ss_flags = SS_DISABLE;
  return stack;
}

void enter_handler(const siginfo_t& info) {
  constexpr long red_zone_bytes = 128;
  constexpr long direction_flag = 0x400;
  auto& action = own_process().signal_actions[info.si_signo];
  if (action.handler == default_handler) die_of_signal(info.si_signo);

  auto& registers = current->registers;
  const stack_t stack = signal_stack_status();
  long top = registers[REG_RSP] - red_zone_bytes;
  if ((action.flags & SA_ONSTACK) && stack.ss_flags == 0)
    top = word_cast<long>(stack.ss_sp) + stack.ss_size;
  top = (top - std::ssize(live_vector_registers)) & -64L;
  std::ranges::copy(live_vector_registers, word_cast<char*>(top));

  static_assert(sizeof(SignalFrame) % 16 == 0, "keeps the stack aligned");
  auto* frame = word_cast<SignalFrame*>(top) - 1;
  *frame = {.stack = stack,
            .mask = current->mask_after_call.value_or(current->blocked_signals),
            .info = info};
  std::ranges::copy(registers, frame->context.gregs);
  frame->context.fpregs = word_cast<fpregset_t>(top);
  auto* return_address = word_cast<long*>(frame) - 1;
  *return_address = action.restorer;

  registers[REG_RSP] = word_cast<long>(return_address);
  registers[REG_RIP] = action.handler;
  registers[REG_RDI] = info.si_signo;
  registers[REG_RSI] = word_cast<long>(&frame->info);
  registers[REG_RDX] = word_cast<long>(frame);
  registers[REG_RAX] = 0;
  registers[REG_EFL] &= ~direction_flag;
  current->mask_after_call.reset();
  current->blocked_signals |= action.mask | (action.flags & SA_NODEFER ? 0 : only(info.si_signo));
  if (action.flags & SA_RESETHAND) action.handler = default_handler;
}

long sys_sigreturn() {
  const auto* frame = word_cast<const SignalFrame*>(current->registers[REG_RSP]);
  std::ranges::copy(frame->context.gregs, current->registers.begin());
  std::memcpy(live_vector_registers.data(), frame->context.fpregs, live_vector_registers.size());
  current->blocked_signals = frame->mask;
  return registers_replaced;
}

long sys_sigaction(int number, const SignalAction* action, SignalAction* old) {
  if (number < 1 || number > last_signal || (action && (number == SIGKILL || number == SIGSTOP)))
    return -EINVAL;
  auto& kept = own_process().signal_actions[number];
  const auto before = kept;
  if (action) kept = *action;
  if (old) *old = before;
  return 0;
}

long sys_sigprocmask(int how, const SignalSet* set, SignalSet* old) {
  const auto before = current->blocked_signals;
  if (set) {
    switch (how) {
      case SIG_BLOCK:
        current->blocked_signals |= *set;
        break;
      case SIG_UNBLOCK:
        current->blocked_signals &= ~*set;
        break;
      case SIG_SETMASK:
        current->blocked_signals = *set;
        break;
      default:
        return -EINVAL;
    }
  }
  if (old) *old = before;
  return 0;
}

long sys_sigaltstack(const stack_t* stack, stack_t* old) {
  const auto before = signal_stack_status();
  if (stack) current->signal_stack = stack->ss_flags & SS_DISABLE ? stack_t{} : *stack;
  if (old) *old = before;
  return 0;
}

long sys_sigtimedwait(const SignalSet* set, siginfo_t* info, const timespec* timeout) {
  const auto taken = take_pending_signal(*set);
  if (taken.si_signo == 0) return block_on_io(deadline_after(timeout), -EAGAIN);
  if (info) *info = taken;
  return taken.si_signo;
}

long sys_sigsuspend(const SignalSet* mask) {
  mask_during_call(mask);
  return block(ThreadState::asleep, never);
}

}  // namespace

siginfo_t signal_info(int number, const SignalOrigin& origin) {
  siginfo_t info{};
  info.si_signo = number;
  info.si_code = origin.code;
  info.si_pid = origin.sender;
  info.si_uid = origin.code == SI_TIMER ? 0 : user_id;  // a timer has its overrun count here
  info.si_ptr = word_cast<void*>(origin.value);         // and a child its status
  return info;
}

long send_signal(Process& process, int number, const SignalOrigin& origin, Thread* thread) {
  if (number < 0 || number > last_signal) return -EINVAL;
  if (number == 0 || process.is_zombie()) return 0;
  stop_or_continue(process, number);
  const auto accepts = [number](const Thread& each) { return deliverable_to(each) & only(number); };
  for (const auto& each : threads) {
    if (!thread && each->process == &process && accepts(*each)) thread = each.get();
  }
  const bool is_blocked = !thread || !accepts(*thread);
  if (!is_blocked && is_ignored(process, number)) return 0;
  process.signal_origins[number] = origin;
  (thread && number != SIGKILL ? thread->pending_signals : process.pending_signals) |= only(number);
  if (is_blocked) {
    notify_io();  // for sigtimedwait and signalfd
  } else if (thread->call.is_active && thread->state != ThreadState::uninterruptible) {
    // As on Linux, a call that can now complete does so, and only a further wait is interrupted.
    thread->state = ThreadState::retrying;
  }
  return 0;
}

void interrupt_if_signalled() {
  auto& thread = *current;
  const auto& process = own_process();
  const auto signals = (thread.pending_signals | process.pending_signals) & deliverable_to(thread);
  if (signals == 0) return;
  if ((process.signal_actions[std::countr_zero(signals) + 1].flags & SA_RESTART) &&
      is_restartable(thread)) {
    thread.registers[REG_RIP] -= 2;  // back to the syscall instruction
    return complete_call(thread, thread.registers[REG_RAX]);
  }
  if (thread.call.remaining)
    *thread.call.remaining = to_timespec(std::max(thread.call.deadline - machine.now, 0L));
  complete_call(thread, -EINTR);
}

void deliver_signals() {
  if (own_process().is_killed()) die_of_signal(SIGKILL);
  while (has_pending_signal(deliverable_to(*current))) {
    const auto info = take_pending_signal(deliverable_to(*current));
    if (!is_ignored(own_process(), info.si_signo)) enter_handler(info);
  }
  if (current->mask_after_call)
    current->blocked_signals = *std::exchange(current->mask_after_call, std::nullopt);
}

void deliver_fault(const siginfo_t& info) {
  if (is_ignored(own_process(), info.si_signo) || (current->blocked_signals & only(info.si_signo)))
    die_of_signal(info.si_signo);
  enter_handler(info);
}

void mask_during_call(const SignalSet* mask) {
  if (mask && !current->mask_after_call)
    current->mask_after_call = std::exchange(current->blocked_signals, *mask);
}

bool has_pending_signal(SignalSet among) {
  return (current->pending_signals | own_process().pending_signals) & among;
}

siginfo_t take_pending_signal(SignalSet among) {
  if (!has_pending_signal(among)) return {};
  auto& process = own_process();
  auto& pending =
      current->pending_signals & among ? current->pending_signals : process.pending_signals;
  const int number = std::countr_zero(pending & among) + 1;
  pending &= ~only(number);
  return signal_info(number, process.signal_origins[number]);
}

void reset_signal_handlers() {
  for (auto& action : own_process().signal_actions) {
    if (action.handler != ignoring_handler) action = {};
  }
}

void install_signal_calls() {
  handle(SYS_rt_sigaction, sys_sigaction);
  handle(SYS_rt_sigprocmask, sys_sigprocmask);
  handle(SYS_rt_sigreturn, sys_sigreturn);
  handle(SYS_rt_sigsuspend, sys_sigsuspend);
  handle(SYS_rt_sigtimedwait, sys_sigtimedwait);
  handle(SYS_sigaltstack, sys_sigaltstack);
  handle(SYS_pause, [] { return sys_sigsuspend(nullptr); });
  handle(SYS_rt_sigpending, [](SignalSet* set) {
    *set = current->pending_signals | own_process().pending_signals;
    return 0;
  });
}

}  // namespace logquake::loader
