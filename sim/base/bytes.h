// Bytes, owned and borrowed.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace logquake {

using Bytes = std::vector<std::byte>;
using ByteView = std::span<const std::byte>;

/// The text's bytes, copied or borrowed.
Bytes to_bytes(std::string_view text);
inline ByteView view_of(std::string_view text) {
  return {reinterpret_cast<const std::byte*>(text.data()), text.size()};
}
/// The bytes as text, borrowed: the caller keeps them alive.
inline std::string_view text_of(ByteView bytes) {
  return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}
/// Appends the lowest `width` bytes of `value`, at most eight, the most significant first.
inline void append_big_endian(Bytes& bytes, std::uint64_t value, std::size_t width) {
  constexpr std::size_t least_room = 128;  // chosen: most records and requests grow no more
  if (bytes.capacity() == 0) bytes.reserve(least_room);
  std::array<std::byte, sizeof value> all{};
  for (std::size_t at = 0; at < all.size(); ++at)
    all[at] = static_cast<std::byte>(value >> (8 * (all.size() - 1 - at)));
  bytes.insert(bytes.end(), all.end() - width, all.end());
}
/// "00ff10".
std::string to_hex(ByteView bytes);

}  // namespace logquake
