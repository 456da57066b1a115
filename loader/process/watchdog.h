// Ends a program that computes without end. Real CPU time decides only this, never a schedule.
#pragma once

#include <csignal>

namespace logquake::loader {

/// Has SIGPROF raised for each second of CPU time. Zero seconds: the default.
void start_watchdog(long busy_seconds);
/// A forked process does not inherit the timer.
void start_watchdog_timer();
void on_watchdog_tick();
void note_trap();

}  // namespace logquake::loader
