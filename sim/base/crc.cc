// CRC-32C with the processor's instruction where it has one, and CRC-32 from zlib.
#include <zlib.h>

#include <array>
#include <cstring>

#include "sim/base/checksum.h"

#if defined(__x86_64__)
#include <nmmintrin.h>
#elif defined(__aarch64__) && !defined(__clang__)
#include <sys/auxv.h>
#endif

namespace logquake {
namespace {

constexpr auto crc32c_table = [] {
  std::array<std::uint32_t, 256> table{};
  for (std::uint32_t byte = 0; byte < table.size(); ++byte) {
    auto crc = byte;
    for (int bit = 0; bit < 8; ++bit) crc = crc >> 1U ^ (crc & 1U) * 0x82f63b78U;
    table[byte] = crc;
  }
  return table;
}();

[[maybe_unused, gnu::always_inline]] inline std::uint64_t take_word(ByteView& bytes) {
  std::uint64_t word = 0;
  std::memcpy(&word, bytes.data(), sizeof word);
  bytes = bytes.subspan(sizeof word);
  return word;
}

// Takes whole words from `bytes`. The table does the rest, so every machine tests the table too.
#if defined(__x86_64__)
[[gnu::target("sse4.2")]] std::uint32_t add_words(ByteView& bytes, std::uint32_t crc) {
  if (!__builtin_cpu_supports("sse4.2")) return crc;
  while (bytes.size() >= 8) crc = static_cast<std::uint32_t>(_mm_crc32_u64(crc, take_word(bytes)));
  return crc;
}
#elif defined(__aarch64__) && !defined(__clang__)
[[gnu::target("+crc")]] std::uint32_t add_words(ByteView& bytes, std::uint32_t crc) {
  if ((::getauxval(AT_HWCAP) & HWCAP_CRC32) == 0) return crc;
  while (bytes.size() >= 8) crc = __builtin_aarch64_crc32cx(crc, take_word(bytes));
  return crc;
}
#else
std::uint32_t add_words(ByteView& /*bytes*/, std::uint32_t crc) { return crc; }
#endif

}  // namespace

std::uint32_t crc32c(ByteView bytes, std::uint32_t crc) {
  crc = add_words(bytes, ~crc);
  for (const auto byte : bytes)
    crc = crc >> 8U ^ crc32c_table[(crc ^ std::to_integer<std::uint32_t>(byte)) & 0xffU];
  return ~crc;
}

std::uint32_t crc32_ieee(ByteView bytes) {
  return static_cast<std::uint32_t>(
      ::crc32_z(0, reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size()));
}

}  // namespace logquake
