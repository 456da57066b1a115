#include "harness/programs/image/sha256.h"

#include <array>
#include <cstdint>

#include "sim/base/format.h"

namespace logquake::scenario {

Sha256::Sha256() { sha256_init(&state_); }

Sha256& Sha256::add(std::string_view bytes) {
  sha256_update(&state_, bytes.size(), reinterpret_cast<const std::uint8_t*>(bytes.data()));
  return *this;
}

std::string Sha256::finish() {
  std::array<std::uint8_t, SHA256_DIGEST_SIZE> bytes{};
  sha256_digest(&state_, bytes.size(), bytes.data());
  std::string digits;
  for (const unsigned byte : bytes) digits += format("{:02x}", byte);
  return digits;
}

}  // namespace logquake::scenario
