// The real signal handler: the only way from the program into the loader, and back.
#pragma once

namespace logquake::loader {

void install_trap_handler();

/// Makes a system call as the program does, so that the loader answers it.
inline long trapped_call(long number, long a, long b, long c) {
  asm volatile("syscall" : "+a"(number) : "D"(a), "S"(b), "d"(c) : "rcx", "r11", "memory");
  return number;
}

}  // namespace logquake::loader
