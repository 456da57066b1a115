#include "loader/process/memory.h"

#include <sys/mman.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/files/disk.h"
#include "loader/files/file.h"
#include "loader/launch.h"
#include "loader/process/address_space.h"

namespace logquake::loader {
namespace {

constexpr long lowest_address = 1 << 16;
constexpr long arena_base = 0x4000'0000'0000;  // for mappings that name no address
constexpr long break_base = loader_base - (1L << 37);
constexpr long break_limit = break_base + (1L << 36);

bool is_program_memory(long address, long size) {
  return address >= 0 && size >= 0 && size <= loader_base - address;
}

void forget_mappings(long start, long end) {
  auto& mappings = own_space().mappings;
  const auto overlaps = [&](const Mapping& each) { return each.start < end && start < each.end; };
  if (std::ranges::none_of(mappings, overlaps)) return;
  for (auto& mapping : std::exchange(mappings, {})) {
    if (mapping.start < start || !overlaps(mapping)) {
      mappings.push_back(mapping);
      if (overlaps(mapping)) mappings.back().end = start;
    }
    if (overlaps(mapping) && end < mapping.end)
      mappings.push_back({end, mapping.end, mapping.offset + end - mapping.start, mapping.inode,
                          mapping.is_shared});
  }
}

long map_shared_memory(long address, long size, int protection, int flags) {
  const InodeReference inode(new_inode(S_IFREG, Storage::memory));
  if (!inode.get() || inode->resize(page_ceiling(size)) != 0) return -ENOMEM;
  return map_inode(address, size, protection, flags & ~MAP_ANONYMOUS, *inode.get(), 0);
}

long sys_mmap(long address, long size, int protection, int flags, int fd, long offset) {
  if (flags & MAP_ANONYMOUS)
    return flags & MAP_SHARED ? map_shared_memory(address, size, protection, flags)
                              : map_memory(address, size, protection, flags | MAP_NORESERVE);
  if (const auto* file = description_as<File>(fd))
    return file->map(address, size, protection, flags, offset);
  return description_at(fd) ? -ENODEV : -EBADF;
}

long remap_memory(long address, long size, long new_size, int flags, long target) {
  if (!(flags & MREMAP_FIXED)) {
    if (new_size <= size) return host(SYS_mremap, address, size, new_size, 0);
    // musl finds the end of the stack by this error.
    if (host(SYS_msync, address, size, MS_ASYNC) != 0) return -EFAULT;
    target = flags & MREMAP_MAYMOVE ? map_memory(0, new_size, PROT_NONE) : -1;
  }
  if (!is_program_memory(target, new_size)) return -ENOMEM;
  return host(SYS_mremap, address, size, new_size, MREMAP_MAYMOVE | MREMAP_FIXED, target);
}

long sys_mremap(long address, long size, long new_size, int flags, long target) {
  const auto* found = mapping_at(address);
  const auto before = found ? *found : Mapping{0, 0, 0, InodeReference(), false};
  const long moved = remap_memory(address, size, new_size, flags, target);
  if (moved < 0) return moved;
  const long end = page_ceiling(moved + new_size);
  forget_mappings(address, page_ceiling(address + size));
  forget_mappings(moved, end);
  if (before.inode.get())
    own_space().mappings.push_back(
        {moved, end, before.offset + address - before.start, before.inode, before.is_shared});
  return moved;
}

long sys_brk(long address) {
  long& program_break = own_space().program_break;
  if (address < break_base || address > break_limit) return program_break;
  const long old_end = page_ceiling(program_break);
  const long new_end = page_ceiling(address);
  if (new_end < old_end) unmap_memory(new_end, old_end - new_end);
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

long sys_msync(long address, long size, int flags) {
  if (const long error = host(SYS_msync, address, size, MS_ASYNC)) return error;
  const auto* mapping = mapping_at(address);
  return mapping && mapping->is_shared && (flags & MS_SYNC) ? sync_to_disk(*mapping->inode.get())
                                                            : 0;
}

long sys_mincore(long address, long size, char* residency) {
  if (const long error = sys_msync(address, size, 0)) return error;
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
  if (flags & (MAP_FIXED | MAP_FIXED_NOREPLACE)) {
    const long mapped = map_at(address, 0);
    if (mapped >= 0) forget_mappings(mapped, page_ceiling(mapped + size));
    return mapped;
  }
  long& arena_end = own_space().arena_end;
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

long map_inode(long address, long size, int protection, int flags, Inode& inode, long offset) {
  if (offset < 0 || size > max_file_bytes - offset) return -EINVAL;
  if (flags & MAP_SHARED) end_start_up();
  const long mapped =
      map_memory(address, size, protection, flags, volume_fd, inode.extent() + offset);
  if (mapped >= 0)
    own_space().mappings.push_back({mapped, page_ceiling(mapped + size), offset,
                                    InodeReference(&inode), (flags & MAP_SHARED) != 0});
  return mapped;
}

long unmap_memory(long address, long size) {
  if (!is_program_memory(address, size)) return -EINVAL;
  if (const long error = host(SYS_munmap, address, size)) return error;
  const long end = page_ceiling(address + size);
  forget_mappings(address, end);
  if (address >= arena_base && end == own_space().arena_end) own_space().arena_end = address;
  return 0;
}

void reset_address_space() {
  unmap_memory(lowest_address, loader_base - lowest_address);
  own_space().arena_end = arena_base;
  own_space().program_break = break_base;
  map_memory(stack_top - stack_bytes, stack_bytes, PROT_READ | PROT_WRITE,
             anonymous_mapping | MAP_FIXED);
}

void install_memory_calls() {
  handle(SYS_mmap, sys_mmap, Cost::free);
  handle(SYS_munmap, unmap_memory, Cost::free);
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
