#include "loader/process/traps.h"

#include <asm/prctl.h>
#include <elf.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/process/exec.h"
#include "loader/process/instructions.h"
#include "loader/process/processes.h"
#include "loader/process/watchdog.h"
#include "loader/threads/signals.h"

namespace logquake::loader {

extern "C" void return_from_host_signal();

namespace {

constexpr long trap_stack_base = host_state_base + page_bytes;
constexpr std::size_t trap_stack_bytes = 1 << 19;

std::uint64_t xsave_features = 0;  // zero on a processor without XSAVE

constexpr std::size_t fxsave_bytes = 512;

// Null on a processor without XSAVE.
const _fpx_sw_bytes* xsave_layout_of(const ucontext_t& context) {
  const auto* layout =
      word_cast<const _fpx_sw_bytes*>(word_cast<char*>(context.uc_mcontext.fpregs) + fxsave_bytes) -
      1;
  return layout->magic1 == FP_XSTATE_MAGIC1 ? layout : nullptr;
}

// Does what rt_sigreturn would, without entering the kernel: the handler blocks no signals, so only registers need restoring.
[[noreturn]] void resume(const greg_t* registers, const void* xsave_area, std::uint64_t features) {
  static_assert(REG_RDI == 8 && REG_RSP == 15 && REG_RIP == 16 && REG_EFL == 17);
  asm volatile(R"(
    test %%eax, %%eax
    jz 1f
    xrstor64 (%%rsi)
    jmp 2f
  1:
    fxrstor64 (%%rsi)
  2:
    mov %%ss, %%eax
    push %%rax
    pushq 15*8(%%rdi)
    pushq 17*8(%%rdi)
    mov %%cs, %%eax
    push %%rax
    pushq 16*8(%%rdi)
    mov 0*8(%%rdi), %%r8
    mov 1*8(%%rdi), %%r9
    mov 2*8(%%rdi), %%r10
    mov 3*8(%%rdi), %%r11
    mov 4*8(%%rdi), %%r12
    mov 5*8(%%rdi), %%r13
    mov 6*8(%%rdi), %%r14
    mov 7*8(%%rdi), %%r15
    mov 9*8(%%rdi), %%rsi
    mov 10*8(%%rdi), %%rbp
    mov 11*8(%%rdi), %%rbx
    mov 12*8(%%rdi), %%rdx
    mov 13*8(%%rdi), %%rax
    mov 14*8(%%rdi), %%rcx
    mov 8*8(%%rdi), %%rdi
    iretq
  )"
               :
               : "D"(registers), "S"(xsave_area), "a"(features), "d"(features >> 32)
               : "memory");
  __builtin_unreachable();
}

void install_thread_pointer(long pointer) {
  constexpr long has_fsgsbase = 2;
  if (std::exchange(host_state().thread_pointer, pointer) == pointer) return;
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
  die_of_signal(number);
}

void on_trap(int number, siginfo_t* info, ucontext_t* context) {
  const auto& registers = context->uc_mcontext.gregs;
  const bool is_in_loader =
      static_cast<std::size_t>(registers[REG_RSP] - trap_stack_base) < trap_stack_bytes;
  if (number == SIGPROF) {
    if (!is_in_loader) on_watchdog_tick();
    return;
  }
  if (is_in_loader) on_fault_in_loader(number, *info);
  note_trap();
  const auto* xsave = xsave_layout_of(*context);
  live_vector_registers = {word_cast<char*>(context->uc_mcontext.fpregs),
                           xsave ? xsave->extended_size : fxsave_bytes};
  xsave_features = xsave ? xsave->xstate_bv : 0;
  std::ranges::copy(registers, current->registers.begin());

  call_cost = Cost::normal;
  if (number == SIGSYS) {
    attempt_call();
  } else if (!emulate_instruction(*info)) {
    deliver_fault(*info);
  }
  schedule();
  resume_current_thread();
}

}  // namespace

void resume_current_thread() {
  deliver_signals();
  install_thread_pointer(current->thread_pointer);
  resume(current->registers.data(), live_vector_registers.data(), xsave_features);
}

void install_trap_handler() {
  constexpr long has_restorer = 0x04000000;
  if (host(SYS_mmap, host_state_base, page_bytes + trap_stack_bytes, PROT_READ | PROT_WRITE,
           MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0) < 0)
    fail("the loader is out of memory");
  const stack_t stack{word_cast<void*>(trap_stack_base), 0, trap_stack_bytes};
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
