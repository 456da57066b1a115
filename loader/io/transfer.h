// Reading and writing any descriptor, with blocking and scattered buffers.
#pragma once

#include <sys/uio.h>

#include <array>
#include <cstddef>
#include <span>

#include "loader/io/descriptors.h"

namespace logquake::loader {

/// The flags are those of recv() and send().
long read_from(int fd, std::span<const iovec> parts, int flags = 0);
long write_to(int fd, std::span<const iovec> parts, int flags = 0);

/// Blocks the call if the description is a blocking one. A timeout of zero is none.
long wait_until_ready(const Description& description, long timeout, int flags = 0);

inline std::array<iovec, 1> one_part(void* data, std::size_t size) { return {{{data, size}}}; }

}  // namespace logquake::loader
