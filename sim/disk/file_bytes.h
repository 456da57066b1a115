// The content of one simulated file. Internal to sim.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/base/bytes.h"

namespace logquake::sim {

/// A byte array whose front is compressed once it has some megabytes. Logs dominate the memory of a
/// large run, and are repetitive: a JSON change event carries 3 KB of schema, on every replica.
class FileBytes {
 public:
  std::int64_t size() const { return tail_start() + std::ssize(tail_); }
  /// Shorter at the end of the file. The view is valid until the next read or change.
  ByteView read(std::int64_t offset, std::int64_t length) const;
  /// A gap before `offset` is filled with zeroes.
  void write(std::int64_t offset, ByteView bytes);
  void resize(std::int64_t length);

 private:
  static constexpr std::int64_t block_bytes = 64 << 10;

  std::int64_t tail_start() const { return std::ssize(blocks_) * block_bytes; }
  Bytes expanded(std::int64_t block) const;
  void compress_front_of_tail();

  std::vector<Bytes> blocks_;  // compressed, unless they have block_bytes
  Bytes tail_;
  // What the last read expanded, because the next one usually continues it.
  mutable Bytes window_;
  mutable std::int64_t window_start_ = 0;
};

}  // namespace logquake::sim
