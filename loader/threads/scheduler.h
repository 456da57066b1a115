// The program's threads are sets of registers on the real thread of their address space. The seed chooses which one runs.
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

#include "loader/io/descriptors.h"
#include "loader/protocol.h"

namespace logquake::loader {

struct Process;

using SignalSet = std::uint64_t;

enum class ThreadState {
  ready,
  retrying,  // its blocked call is tried again when it is chosen
  on_io,
  on_child,
  on_futex,
  asleep,
  uninterruptible,  // in vfork or fsync
};

/// Where a futex is: in an address space or, if it is in shared memory, in a file.
struct FutexKey {
  const void* owner = nullptr;
  long offset = 0;
  bool operator==(const FutexKey&) const = default;
};

/// The call that a thread is blocked in.
struct BlockedCall {
  bool is_active = false;
  bool follows_wall_clock = false;
  long deadline = never;
  timespec* remaining = nullptr;  // filled in if a signal ends a sleep
  FutexKey futex;
  unsigned futex_bits = 0;
  long futex_ticket = 0;
  DescriptionReference opening;  // the end of a FIFO that waits for the other
};

struct Thread {
  ThreadState state = ThreadState::ready;
  BlockedCall call;
  int id = 0;
  Process* process = nullptr;
  std::array<char, 16> name{};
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

/// Seeds the schedule, and the program's random bytes.
void seed_machine(std::uint64_t seed);

/// After a burst, calls take so long that the machine makes at most that many a second. Zero: no limit.
void limit_call_rate(long calls_per_second);

/// Tries the system call in the registers of the current thread.
void attempt_call();

/// Charges for a trap, and makes `current` a thread that can run. Time jumps while there is none.
void schedule();

/// For a handler that cannot return, because its thread is gone or has moved to another address space.
[[noreturn]] void continue_with_next_thread();
[[noreturn]] void continue_with_current_thread();

/// Null if there is none.
Thread* find_thread(int id);
void remove_current_thread();
/// Removes the threads of the own process, except one if it is given.
void remove_threads(const Process& process, const Thread* kept);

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
