// The program's signals: actions, masks, and the stack frames of handlers.
#pragma once

#include <csignal>

#include "loader/threads/scheduler.h"

namespace logquake::loader {

inline constexpr int last_signal = 64;
inline constexpr long default_handler = 0;
inline constexpr long ignoring_handler = 1;

constexpr SignalSet only(int number) { return SignalSet{1} << (number - 1); }

/// The kernel's layout, which differs from the C library's.
struct SignalAction {
  long handler;
  unsigned long flags;
  long restorer;
  SignalSet mask;
};

struct SignalOrigin {
  int code = SI_KERNEL;
  int sender = 0;
  long value = 0;  // a child's status, or the value of a timer or of sigqueue()
};

siginfo_t signal_info(int number, const SignalOrigin& origin);

/// Sends a signal to one thread of the process or, without one, to any. Even a fatal signal takes effect only when the receiver is next scheduled.
long send_signal(Process& process, int number, const SignalOrigin& origin = {},
                 Thread* thread = nullptr);

/// Ends or restarts the current thread's blocked call if it has a signal to handle.
void interrupt_if_signalled();

/// Makes the current thread enter the handlers of its pending signals.
void deliver_signals();

/// The same for a signal that the processor raised.
void deliver_fault(const siginfo_t& info);

/// Replaces the signal mask until the current call returns, unless `mask` is null.
void mask_during_call(const SignalSet* mask);

bool has_pending_signal(SignalSet among);

/// The number in it is zero if none is pending.
siginfo_t take_pending_signal(SignalSet among);

/// As execve does: ignored signals stay ignored.
void reset_signal_handlers();

}  // namespace logquake::loader
