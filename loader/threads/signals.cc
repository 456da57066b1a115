#include "loader/threads/signals.h"

#include <sys/syscall.h>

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
#include "loader/base/channel.h"
#include "loader/base/machine.h"

namespace logquake::loader {
namespace {

constexpr int last_signal = 64;
constexpr long default_handler = 0;
constexpr long ignoring_handler = 1;

// The kernel's layouts, which differ from the C library's.
struct SignalAction {
  long handler;
  unsigned long flags;
  long restorer;
  SignalSet mask;
};
struct SignalFrame {
  unsigned long flags;
  void* link;
  stack_t stack;
  mcontext_t context;
  SignalSet mask;
  siginfo_t info;
};

std::array<SignalAction, last_signal + 1> signal_actions;
SignalSet process_signals = 0;

constexpr SignalSet only(int number) { return SignalSet{1} << (number - 1); }

bool is_ignored(int number) {
  constexpr auto by_default = only(SIGCHLD) | only(SIGURG) | only(SIGWINCH) | only(SIGCONT);
  const long handler = signal_actions[number].handler;
  return handler == ignoring_handler || (handler == default_handler && (by_default & only(number)));
}

siginfo_t info_for(int number, int code) {
  siginfo_t info{};
  info.si_signo = number;
  info.si_code = code;
  info.si_pid = process_id;
  info.si_uid = user_id;
  return info;
}

bool is_restartable(const Thread& thread) {
  constexpr auto calls = std::to_array<greg_t>(
      {SYS_read, SYS_readv, SYS_recvfrom, SYS_recvmsg, SYS_write, SYS_writev, SYS_sendto,
       SYS_sendmsg, SYS_sendfile, SYS_accept, SYS_accept4, SYS_connect, SYS_futex});
  return thread.call.deadline == never && std::ranges::count(calls, thread.registers[REG_RAX]) > 0;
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
  auto& action = signal_actions[info.si_signo];
  if (action.handler == default_handler) exit_program(128 + info.si_signo);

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
  const auto before = signal_actions[number];
  if (action) signal_actions[number] = *action;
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
  const int number = take_pending_signal(*set);
  if (number == 0) return block_on_io(deadline_after(timeout), -EAGAIN);
  if (info) *info = info_for(number, SI_USER);
  return number;
}

long sys_sigsuspend(const SignalSet* mask) {
  mask_during_call(mask);
  return block(ThreadState::asleep, never);
}

long sys_tkill(int id, int number) {
  const auto found = std::ranges::find(threads, id, &Thread::id);
  return found == threads.end() ? -ESRCH : send_signal(number, found->get());
}

}  // namespace

long send_signal(int number, Thread* thread) {
  if (number < 0 || number > last_signal) return -EINVAL;
  if (number == 0) return 0;
  if (number == SIGKILL) exit_program(128 + number);
  if (number == SIGSTOP) return refuse("kill (SIGSTOP)", EPERM);
  for (const auto& each : threads) {
    if (!thread && !(each->blocked_signals & only(number))) thread = each.get();
  }
  const bool is_blocked = !thread || (thread->blocked_signals & only(number));
  if (!is_blocked && is_ignored(number)) return 0;
  (thread ? thread->pending_signals : process_signals) |= only(number);
  if (is_blocked) {
    notify_io();  // for sigtimedwait and signalfd
  } else {
    interrupt_if_signalled(*thread);
  }
  return 0;
}

void interrupt_if_signalled(Thread& thread) {
  const auto signals = (thread.pending_signals | process_signals) & ~thread.blocked_signals;
  if (signals == 0 || !thread.call.is_active) return;
  if ((signal_actions[std::countr_zero(signals) + 1].flags & SA_RESTART) &&
      is_restartable(thread)) {
    thread.registers[REG_RIP] -= 2;  // back to the syscall instruction
    return complete_call(thread, thread.registers[REG_RAX]);
  }
  if (thread.call.remaining)
    *thread.call.remaining = to_timespec(std::max(thread.call.deadline - machine.now, 0L));
  complete_call(thread, -EINTR);
}

void deliver_signals() {
  while (const int number = take_pending_signal(~current->blocked_signals)) {
    if (!is_ignored(number)) enter_handler(info_for(number, SI_TKILL));
  }
  if (current->mask_after_call)
    current->blocked_signals = *std::exchange(current->mask_after_call, std::nullopt);
}

void deliver_fault(const siginfo_t& info) {
  if (is_ignored(info.si_signo) || (current->blocked_signals & only(info.si_signo)))
    exit_program(128 + info.si_signo);
  enter_handler(info);
}

void mask_during_call(const SignalSet* mask) {
  if (mask && !current->mask_after_call)
    current->mask_after_call = std::exchange(current->blocked_signals, *mask);
}

bool has_pending_signal(SignalSet among) {
  return (current->pending_signals | process_signals) & among;
}

int take_pending_signal(SignalSet among) {
  if (!has_pending_signal(among)) return 0;
  auto& pending = current->pending_signals & among ? current->pending_signals : process_signals;
  const int number = std::countr_zero(pending & among) + 1;
  pending &= ~only(number);
  return number;
}

void reset_signal_handlers() {
  for (auto& action : signal_actions) {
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
  handle(SYS_tkill, sys_tkill);
  handle(SYS_tgkill, [](int, int id, int number) { return sys_tkill(id, number); });
  handle(SYS_kill, [](int id, int number) {
    return id == 0 || id == process_id || id == -process_id ? send_signal(number) : -ESRCH;
  });
  handle(SYS_rt_sigpending, [](SignalSet* set) {
    *set = current->pending_signals | process_signals;
    return 0;
  });
}

}  // namespace logquake::loader
