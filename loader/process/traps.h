// The real signal handler: the only way from the program into the loader, and back.
#pragma once

namespace logquake::loader {

/// Also maps the memory that a real process keeps to itself.
void install_trap_handler();

/// Leaves the loader: the current thread handles its signals, and runs on.
[[noreturn]] void resume_current_thread();

/// Makes a system call as the program does, so that the loader answers it.
inline long trapped_call(long number, long a, long b, long c) {
  asm volatile("syscall" : "+a"(number) : "D"(a), "S"(b), "d"(c) : "rcx", "r11", "memory");
  return number;
}

}  // namespace logquake::loader
