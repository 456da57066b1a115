// Real system calls, and the layout of the address space.
#pragma once

#include <sys/syscall.h>

#include <cerrno>
#include <type_traits>

namespace logquake::loader {

inline constexpr long page_bytes = 4096;
inline constexpr long loader_base = 0x5000'0000'0000;  // as linked; all below is the program's
inline constexpr long volume_base = loader_base + (1L << 32);
inline constexpr long loader_heap_base = loader_base + (1L << 33);
inline constexpr long host_state_base = loader_base + (1L << 31);  // one page, then the trap stack

constexpr long page_floor(long address) { return address & -page_bytes; }
constexpr long page_ceiling(long address) { return page_floor(address + page_bytes - 1); }

/// Converts between a register's value and an integer or a pointer.
template <class To, class From>
To word_cast(From value) {
  if constexpr (std::is_pointer_v<To> || std::is_pointer_v<From>) {
    return reinterpret_cast<To>(value);
  } else {
    return static_cast<To>(value);
  }
}

extern "C" long host_system_call(long number, long = 0, long = 0, long = 0, long = 0, long = 0,
                                 long = 0);

/// Calls the real kernel. Like nearly every function of the loader, it returns errors as -errno.
template <class... Arguments>
long host(long number, Arguments... arguments) {
  return host_system_call(number, word_cast<long>(arguments)...);
}

[[noreturn]] inline void exit_loader(int code) {
  for (;;) host(SYS_exit_group, code);
}

}  // namespace logquake::loader
