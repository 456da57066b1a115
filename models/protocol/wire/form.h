// The version in which a message is written or read.
#pragma once

#include <cstddef>
#include <cstdint>

namespace logquake::kafka::wire {

struct Form {
  std::int16_t version = 0;
  bool is_flexible = false;  // short lengths, and tagged fields behind each structure (K-WIRE-4, 6)
  bool is_lenient = false;   // what the version lacks is dropped, or empty for a null
};

inline constexpr std::size_t longest_text = 32767;  // in flexible versions, too

}  // namespace logquake::kafka::wire
