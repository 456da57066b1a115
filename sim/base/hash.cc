#include "sim/base/hash.h"

#include <isa-l/crc.h>

#include <algorithm>
#include <limits>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "sim/base/checksum.h"

namespace logquake {

[[gnu::flatten, gnu::noinline]] std::uint64_t hash64(ByteView bytes, std::uint64_t seed) {
  return XXH64(bytes.data(), bytes.size(), seed);
}

[[gnu::flatten]] std::uint64_t hash64(std::string_view text, std::uint64_t seed) {
  // Short names get a copy of XXH64 without its loop for long inputs, which needs a stack frame.
  if (text.size() < 32) return XXH64(text.data(), text.size(), seed);
  return hash64(view_of(text), seed);
}

std::uint32_t crc32c(ByteView bytes, std::uint32_t crc) {
  crc = ~crc;
  while (!bytes.empty()) {  // ISA-L counts in an int, and does not write to what it is given
    const auto size = std::min<std::size_t>(bytes.size(), std::numeric_limits<int>::max());
    crc = crc32_iscsi(reinterpret_cast<unsigned char*>(const_cast<std::byte*>(bytes.data())),
                      static_cast<int>(size), crc);
    bytes = bytes.subspan(size);
  }
  return ~crc;
}

std::uint32_t crc32_ieee(ByteView bytes) {
  return crc32_gzip_refl(0, reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size());
}

}  // namespace logquake
