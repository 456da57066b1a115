#include "loader/process/instructions.h"

#include <emmintrin.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <array>
#include <csignal>

#include "loader/base/host.h"
#include "loader/base/machine.h"
#include "loader/threads/scheduler.h"

namespace logquake::loader {
namespace {

// RDRAND and RDSEED are 0f c7 and an operand byte of f0 or more. UD1 is 0f b9.
constexpr unsigned char escape_opcode = 0x0f;
constexpr unsigned char random_opcode = 0xc7;
constexpr unsigned char invalid_opcode = 0xb9;
constexpr unsigned char store_opcode = 0x89;

constexpr long scan_width = 16;

// Whether 0f c7 begins at one of the next 16 bytes.
bool has_random_opcode(const unsigned char* code) {
  const auto matches = [code](int offset, unsigned char opcode) {
    return _mm_movemask_epi8(
        _mm_cmpeq_epi8(_mm_loadu_si128(word_cast<const __m128i*>(code + offset)),
                       _mm_set1_epi8(static_cast<char>(opcode))));
  };
  return (matches(0, escape_opcode) & matches(1, random_opcode)) != 0;
}

// The store of the same register that follows tells the instruction from the middle of another.
bool is_random_read(const unsigned char* code, unsigned char opcode) {
  return code[1] == opcode && code[0] == escape_opcode && code[2] >= 0xf0 &&
         code[3] == store_opcode && (code[4] >> 3 & 7) == (code[2] & 7);
}

}  // namespace

bool emulate_instruction(const siginfo_t& trap) {
  auto& registers = current->registers;
  const auto* code = word_cast<const unsigned char*>(registers[REG_RIP]);
  if (trap.si_signo == SIGILL && is_random_read(code, invalid_opcode)) {
    constexpr std::array by_encoding{REG_RAX, REG_RCX, REG_RDX, REG_RBX,
                                     REG_RSP, REG_RBP, REG_RSI, REG_RDI};
    constexpr int carry_flag = 1;
    registers[by_encoding[code[2] & 7]] = machine.entropy.next() >> 32;
    registers[REG_EFL] |= carry_flag;
    registers[REG_RIP] += 3;
    return true;
  }
  if (trap.si_signo != SIGSEGV || trap.si_code != SI_KERNEL || code[0] != escape_opcode)
    return false;
  const bool is_rdtsc = code[1] == 0x31;
  const bool is_rdtscp = code[1] == 0x01 && code[2] == 0xf9;
  if (!is_rdtsc && !is_rdtscp) return false;
  registers[REG_RAX] = machine.now & 0xffffffff;
  registers[REG_RDX] = machine.now >> 32;
  if (is_rdtscp) registers[REG_RCX] = 0;
  registers[REG_RIP] += is_rdtscp ? 3 : 2;
  return true;
}

void trap_hardware_random(long address, long size, int protection) {
  if (host(SYS_mprotect, address, size, PROT_READ | PROT_WRITE) != 0) return;
  auto* code = word_cast<unsigned char*>(address);
  for (long at = 0; at + 5 <= size; ++at) {
    while (at + scan_width + 5 <= size && !has_random_opcode(code + at)) at += scan_width;
    if (is_random_read(code + at, random_opcode)) code[at + 1] = invalid_opcode;
  }
  host(SYS_mprotect, address, size, protection);
}

}  // namespace logquake::loader
