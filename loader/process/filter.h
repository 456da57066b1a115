// The seccomp filter, which turns the program's system calls into SIGSYS.
#pragma once

#include "loader/launch.h"

namespace logquake::loader {

/// Also makes RDTSC trap. Afterwards not even the loader can open a socket, or a file for writing.
Support install_filter();

}  // namespace logquake::loader
