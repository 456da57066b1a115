// The instructions that read the real clock or the processor's random numbers.
#pragma once

#include <csignal>

namespace logquake::loader {

/// Emulates the instruction that trapped in the current thread. False if it is none of these.
bool emulate_instruction(const siginfo_t& trap);

/// RDRAND and RDSEED cannot be made to trap. This replaces them with an invalid opcode in the code of libstdc++, whose std::random_device has no switch for them.
void trap_hardware_random(long address, long size, int protection);

}  // namespace logquake::loader
