#include "loader/process/traps.h"

#include <asm/prctl.h>
#include <elf.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstddef>
#include <span>
#include <utility>

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/process/exec.h"
#include "loader/process/instructions.h"
#include "loader/process/watchdog.h"
#include "loader/threads/signals.h"

namespace logquake::loader {

extern "C" void return_from_host_signal();

namespace {

alignas(64) std::array<char, 1 << 19> trap_stack;
long installed_thread_pointer = 0;

std::span<char> vector_registers_of(const ucontext_t& context) {
  constexpr std::size_t legacy_bytes = 512;  // its end says how large the whole area is
  auto* area = word_cast<char*>(context.uc_mcontext.fpregs);
  const auto& layout =
      *word_cast<const _fpx_sw_bytes*>(area + legacy_bytes - sizeof(_fpx_sw_bytes));
  return {area, layout.magic1 == FP_XSTATE_MAGIC1 ? layout.extended_size : legacy_bytes};
}

void install_thread_pointer(long pointer) {
  constexpr long has_fsgsbase = 2;
  if (std::exchange(installed_thread_pointer, pointer) == pointer) return;
  if (host_auxiliary[AT_HWCAP2] & has_fsgsbase) {
    asm volatile("wrfsbase %0" : : "r"(pointer));
  } else {
    host(SYS_arch_prctl, ARCH_SET_FS, pointer);
  }
}

// The program passed a bad pointer, or its stack has no room for a signal frame.
[[noreturn]] void on_fault_in_loader(int number, const siginfo_t& info) {
  if ((number != SIGSEGV && number != SIGBUS) ||
      word_cast<long>(info.si_addr) >> 40 == loader_base >> 40)
    fail("the loader crashed: this is a bug in logquake");
  abandon_faulting_call();
  exit_program(128 + number);
}

void on_trap(int number, siginfo_t* info, ucontext_t* context) {
  auto& registers = context->uc_mcontext.gregs;
  const bool is_in_loader =
      static_cast<std::size_t>(registers[REG_RSP] - word_cast<long>(trap_stack.data())) <
      trap_stack.size();
  if (number == SIGPROF) {
    if (!is_in_loader) on_watchdog_tick();
    return;
  }
  if (is_in_loader) on_fault_in_loader(number, *info);
  note_trap();
  live_vector_registers = vector_registers_of(*context);
  std::ranges::copy(registers, current->registers.begin());

  call_cost = Cost::normal;
  if (number == SIGSYS) {
    attempt_call();
  } else if (!emulate_instruction(*info)) {
    deliver_fault(*info);
  }
  schedule();
  deliver_signals();

  install_thread_pointer(current->thread_pointer);
  std::ranges::copy_n(current->registers.begin(), REG_CSGSFS, registers);  // all but the segments
}

}  // namespace

void install_trap_handler() {
  constexpr long has_restorer = 0x04000000;
  const stack_t stack{trap_stack.data(), 0, trap_stack.size()};
  host(SYS_sigaltstack, &stack, 0);
  const std::array<long, 4> action{word_cast<long>(&on_trap),
                                   SA_SIGINFO | SA_ONSTACK | SA_NODEFER | SA_RESTART | has_restorer,
                                   word_cast<long>(&return_from_host_signal), 0};
  for (const int number : {SIGSYS, SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGPROF})
    host(SYS_rt_sigaction, number, &action, 0, sizeof(SignalSet));
  const SignalSet none = 0;
  host(SYS_rt_sigprocmask, SIG_SETMASK, &none, 0, sizeof none);
}

}  // namespace logquake::loader
