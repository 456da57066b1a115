// The program's signals: actions, masks, and the stack frames of handlers.
#pragma once

#include <csignal>

#include "loader/threads/scheduler.h"

namespace logquake::loader {

/// Sends a signal to a thread or, without one, to the process.
long send_signal(int number, Thread* thread = nullptr);

/// Ends or restarts the thread's blocked call if it has a signal to handle.
void interrupt_if_signalled(Thread& thread);

/// Makes the current thread enter the handlers of its pending signals.
void deliver_signals();

/// The same for a signal that the processor raised.
void deliver_fault(const siginfo_t& info);

/// Replaces the signal mask until the current call returns, unless `mask` is null.
void mask_during_call(const SignalSet* mask);

bool has_pending_signal(SignalSet among);

/// Zero if none is pending.
int take_pending_signal(SignalSet among);

/// As execve does: ignored signals stay ignored.
void reset_signal_handlers();

}  // namespace logquake::loader
