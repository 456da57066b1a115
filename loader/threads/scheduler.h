// The program's threads are sets of registers on one real thread. The seed chooses which one runs.
#pragma once

#include <sys/ucontext.h>

#include <array>
#include <csignal>
#include <cstdint>
#include <ctime>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "loader/protocol.h"

namespace logquake::loader {

using SignalSet = std::uint64_t;

enum class ThreadState {
  exited,
  ready,
  retrying,  // its blocked call is tried again when it is chosen
  on_io,
  on_futex,
  asleep,
};

/// The call that a thread is blocked in.
struct BlockedCall {
  bool is_active = false;
  bool follows_wall_clock = false;
  long deadline = never;
  timespec* remaining = nullptr;  // filled in if a signal ends a sleep
  const int* futex = nullptr;
  unsigned futex_bits = 0;
  long futex_ticket = 0;
};

struct Thread {
  ThreadState state = ThreadState::ready;
  BlockedCall call;
  int id = 0;
  long calls_without_rest = 0;
  int* clear_on_exit = nullptr;
  SignalSet blocked_signals = 0;
  SignalSet pending_signals = 0;
  std::optional<SignalSet> mask_after_call;  // set during ppoll, sigsuspend and the like
  stack_t signal_stack{};
  long thread_pointer = 0;
  std::array<greg_t, NGREG> registers{};
  std::vector<char> vector_registers;  // stale while the thread runs
};

inline constinit std::vector<std::unique_ptr<Thread>> threads;
inline Thread* current = nullptr;

/// The XSAVE area from which the kernel restores the running thread.
inline std::span<char> live_vector_registers;

/// Creates the main thread.
void start_scheduler(std::uint64_t seed);

/// Tries the system call in the registers of the current thread.
void attempt_call();

/// Charges for a trap, and makes `current` a thread that can run. Time jumps while there is none.
void schedule();

/// Returns what the handler must return. The deadline of the call's first attempt counts.
long block(ThreadState state, long deadline);

/// Has the call tried again after each notify_io(). Returns `on_timeout` once the deadline is over.
long block_on_io(long deadline, long on_timeout = 0);
void notify_io();

void complete_call(Thread& thread, long result);

/// The deadline of the current call, given as an absolute time.
long deadline_at(const timespec* time, bool on_wall_clock);
void follow_wall_clock_step(long step);

}  // namespace logquake::loader
