#include "sim/base/hash.h"

#define XXH_INLINE_ALL
#include <xxhash.h>

namespace logquake {

[[gnu::flatten, gnu::noinline]] std::uint64_t hash64(ByteView bytes, std::uint64_t seed) {
  return XXH64(bytes.data(), bytes.size(), seed);
}

[[gnu::flatten]] std::uint64_t hash64(std::string_view text, std::uint64_t seed) {
  // Short names get a copy of XXH64 without its loop for long inputs, which needs a stack frame.
  if (text.size() < 32) return XXH64(text.data(), text.size(), seed);
  return hash64(view_of(text), seed);
}

}  // namespace logquake
