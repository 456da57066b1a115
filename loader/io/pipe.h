// Pipes, with and without a name.
#pragma once

#include "loader/files/volume.h"

namespace logquake::loader {

inline constexpr long pipe_bytes = 64 << 10;

/// As open() of a FIFO: it may block until the other end is opened.
long open_fifo(Inode& fifo, int flags);

}  // namespace logquake::loader
