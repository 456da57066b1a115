#include "loader/process/memory.h"

#include <sys/mman.h>
#include <sys/syscall.h>

#include <cerrno>
#include <csignal>
#include <cstring>

#include "loader/base/calls.h"
#include "loader/files/file.h"

namespace logquake::loader {
namespace {

constexpr long lowest_address = 1 << 16;
constexpr long arena_base = 0x4000'0000'0000;  // for mappings that name no address
constexpr long break_base = loader_base - (1L << 37);
constexpr long break_limit = break_base + (1L << 36);

long arena_end = arena_base;
long program_break = break_base;

bool is_program_memory(long address, long size) {
  return address >= 0 && size >= 0 && size <= loader_base - address;
}

long sys_mmap(long address, long size, int protection, int flags, int fd, long offset) {
  if (flags & MAP_ANONYMOUS) return map_memory(address, size, protection, flags | MAP_NORESERVE);
  if (const auto* file = description_as<File>(fd))
    return file->map(address, size, protection, flags, offset);
  return description_at(fd) ? -ENODEV : -EBADF;
}

long sys_munmap(long address, long size) {
  if (!is_program_memory(address, size)) return -EINVAL;
  const long result = host(SYS_munmap, address, size);
  if (result == 0 && address >= arena_base && page_ceiling(address + size) == arena_end)
    arena_end = address;
  return result;
}

long sys_mremap(long address, long size, long new_size, int flags, long target) {
  if (!(flags & MREMAP_FIXED)) {
    if (new_size <= size) return host(SYS_mremap, address, size, new_size, 0);
    // musl finds the end of the stack by this error.
    if (host(SYS_msync, address, size, MS_ASYNC) != 0) return -EFAULT;
    target = flags & MREMAP_MAYMOVE ? map_memory(0, new_size, PROT_NONE) : -1;
  }
  if (!is_program_memory(target, new_size)) return -ENOMEM;
  return host(SYS_mremap, address, size, new_size, MREMAP_MAYMOVE | MREMAP_FIXED, target);
}

long sys_brk(long address) {
  if (address < break_base || address > break_limit) return program_break;
  const long old_end = page_ceiling(program_break);
  const long new_end = page_ceiling(address);
  if (new_end < old_end) sys_munmap(new_end, old_end - new_end);
  if (new_end > old_end && map_memory(old_end, new_end - old_end, PROT_READ | PROT_WRITE,
                                      anonymous_mapping | MAP_FIXED) < 0)
    return program_break;
  return program_break = address;
}

// After MADV_FREE, the contents would depend on the host's need for memory.
long sys_madvise(long address, long size, int advice) {
  return advice == MADV_DONTNEED || advice == MADV_FREE
             ? host(SYS_madvise, address, size, MADV_DONTNEED)
             : 0;
}

long sys_msync(long address, long size) { return host(SYS_msync, address, size, MS_ASYNC); }

long sys_mincore(long address, long size, char* residency) {
  if (const long error = sys_msync(address, size)) return error;
  std::memset(residency, 1, page_ceiling(size) / page_bytes);
  return 0;
}

long sys_mprotect(long address, long size, int protection) {
  return host(SYS_mprotect, address, size, protection & ~PROT_GROWSDOWN);
}

}  // namespace

long map_memory(long address, long size, int protection, int flags, long host_fd, long offset) {
  if (flags & (MAP_HUGETLB | MAP_32BIT)) return -ENOMEM;
  const auto map_at = [&](long place, int more_flags) {
    return is_program_memory(place, size)
               ? host(SYS_mmap, place, size, protection, flags | more_flags, host_fd, offset)
               : -ENOMEM;
  };
  if (flags & (MAP_FIXED | MAP_FIXED_NOREPLACE)) return map_at(address, 0);
  if (address >= lowest_address && size < arena_base - address) {
    if (const long mapped = map_at(page_floor(address), MAP_FIXED_NOREPLACE); mapped >= 0)
      return mapped;
  }
  // The program may have put a mapping of its own at the end of the arena.
  for (; size <= break_base - arena_end; arena_end += 1L << 30) {
    const long mapped = map_at(arena_end, MAP_FIXED_NOREPLACE);
    if (mapped >= 0) arena_end += page_ceiling(size);
    if (mapped != -EEXIST) return mapped;
  }
  return -ENOMEM;
}

void reset_address_space() {
  sys_munmap(lowest_address, loader_base - lowest_address);
  arena_end = arena_base;
  program_break = break_base;
  map_memory(stack_top - stack_bytes, stack_bytes, PROT_READ | PROT_WRITE,
             anonymous_mapping | MAP_FIXED);
}

void install_memory_calls() {
  handle(SYS_mmap, sys_mmap, Cost::free);
  handle(SYS_munmap, sys_munmap, Cost::free);
  handle(SYS_mremap, sys_mremap, Cost::free);
  handle(SYS_mprotect, sys_mprotect, Cost::free);
  handle(SYS_madvise, sys_madvise, Cost::free);
  handle(SYS_mincore, sys_mincore, Cost::free);
  handle(SYS_brk, sys_brk, Cost::free);
  handle(SYS_msync, sys_msync);
  for (const int call :
       {SYS_mlock, SYS_mlock2, SYS_munlock, SYS_mlockall, SYS_munlockall, SYS_membarrier})
    handle(
        call, [] { return 0; }, Cost::free);
}

}  // namespace logquake::loader
