// Advisory file locks. Those of flock() and of fcntl() do not see each other.
#pragma once

#include <fcntl.h>

#include "loader/io/descriptors.h"

namespace logquake::loader {

/// As fcntl() with one of the six commands for locks.
long lock_range(Description& file, int command, struct flock& request);

/// As flock().
long lock_whole_file(Description& file, int operation);

/// Those that belong to the description, which is about to be destroyed.
void release_locks(const Description& file);

/// Closing any descriptor of a file releases the own process's POSIX locks on it.
void release_process_locks(const Description& file);

}  // namespace logquake::loader
