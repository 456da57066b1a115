// hash64() at compile time, where the xxHash library cannot run.
#pragma once

#include <array>
#include <bit>
#include <cstdint>
#include <string_view>

namespace logquake {

/// Equals hash64(text). Source: xxHash specification 0.1.1.
constexpr std::uint64_t constant_hash64(std::string_view text) {
  constexpr std::uint64_t p1 = 0x9e3779b185ebca87, p2 = 0xc2b2ae3d27d4eb4f, p3 = 0x165667b19e3779f9,
                          p4 = 0x85ebca77c2b2ae63, p5 = 0x27d4eb2f165667c5;
  const auto take = [&text](std::size_t bytes) {
    std::uint64_t word = 0;
    for (auto at = bytes; at-- > 0;) word = word << 8 | static_cast<unsigned char>(text[at]);
    text.remove_prefix(bytes);
    return word;
  };
  const auto round = [](std::uint64_t lane, std::uint64_t word) {
    return std::rotl(lane + word * p2, 31) * p1;
  };
  const auto size = text.size();
  auto hash = p5;
  if (size >= 32) {
    std::array<std::uint64_t, 4> lanes{p1 + p2, p2, 0, 0 - p1};
    while (text.size() >= 32) {
      for (auto& lane : lanes) lane = round(lane, take(8));
    }
    hash = std::rotl(lanes[0], 1) + std::rotl(lanes[1], 7) + std::rotl(lanes[2], 12) +
           std::rotl(lanes[3], 18);
    for (const auto lane : lanes) hash = (hash ^ round(0, lane)) * p1 + p4;
  }
  hash += size;
  while (text.size() >= 8) hash = std::rotl(hash ^ round(0, take(8)), 27) * p1 + p4;
  if (text.size() >= 4) hash = std::rotl(hash ^ take(4) * p1, 23) * p2 + p3;
  while (!text.empty()) hash = std::rotl(hash ^ take(1) * p5, 11) * p1;
  hash = (hash ^ hash >> 33) * p2;
  hash = (hash ^ hash >> 29) * p3;
  return hash ^ hash >> 32;
}

}  // namespace logquake
