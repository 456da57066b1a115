// The seccomp filter, which turns the program's system calls into SIGSYS.
#pragma once

#include <sched.h>

#include <csignal>

#include "loader/launch.h"

namespace logquake::loader {

/// The only flags with which the loader may call clone(): for a snapshot's copy, and for a child process. Each real process is a child of the simulator, which waits for all of them.
inline constexpr long host_copy_flags = CLONE_PARENT | SIGCHLD;
inline constexpr long host_fork_flags = host_copy_flags | CLONE_FILES;

/// Also makes RDTSC trap. Afterwards not even the loader can open a socket or a file for writing, execute a file, or send a signal.
Support install_filter();

}  // namespace logquake::loader
