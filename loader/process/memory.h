// The program's address space. The loader places every mapping, so addresses repeat between runs.
#pragma once

#include <sys/mman.h>

#include <csignal>

#include "loader/base/host.h"
#include "loader/files/volume.h"

namespace logquake::loader {

inline constexpr long stack_top = loader_base - (1L << 30);
inline constexpr long stack_bytes = 8 << 20;
inline constexpr int anonymous_mapping = MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE;

/// As mmap, with a descriptor of the real process.
long map_memory(long address, long size, int protection, int flags = anonymous_mapping,
                long host_fd = -1, long offset = 0);

/// The same with one of the machine's own files.
long map_inode(long address, long size, int protection, int flags, Inode& inode, long offset);

long unmap_memory(long address, long size);

/// Unmaps the program, and maps an empty stack.
void reset_address_space();

}  // namespace logquake::loader
