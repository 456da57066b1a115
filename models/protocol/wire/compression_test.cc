#include "models/protocol/wire/compression.h"

#include <gtest/gtest.h>

#include <string>

#include "sim/random.h"

namespace logquake::kafka::wire::compression_test {
namespace {

constexpr Compression codecs[] = {Compression::none, Compression::gzip, Compression::snappy,
                                  Compression::lz4, Compression::zstd};

// Words and noise, of more than one block of each codec.
Bytes sample(std::size_t size) {
  sim::Random random(7);
  Bytes bytes;
  while (bytes.size() < size) {
    const auto byte = static_cast<std::byte>(random.between(0, 255));
    bytes.insert(bytes.end(), static_cast<std::size_t>(random.between(1, 40)), byte);
  }
  return bytes;
}

TEST(Compression, GivesBackWhatItTook) {
  for (const auto codec : codecs) {
    for (const std::size_t size : {0U, 1U, 1000U, 300000U}) {
      const auto bytes = sample(size);
      const auto compressed = compress(codec, bytes);
      EXPECT_EQ(decompress(codec, compressed).value(), bytes) << static_cast<int>(codec);
    }
  }
}

TEST(Compression, MakesNoMoreBytesThanAllowed) {
  const Bytes zeros(1 << 20);
  for (const auto codec : codecs) {
    if (codec == Compression::none) continue;
    const auto compressed = compress(codec, zeros);
    EXPECT_LT(compressed.size(), zeros.size() / 10);
    EXPECT_TRUE(decompress(codec, compressed, zeros.size()).ok());
    EXPECT_TRUE(decompress(codec, compressed, zeros.size() - 1).is(ErrorCode::corrupt_message));
  }
}

TEST(Compression, WhatIsCutOffIsNotTakenForTheWhole) {
  const auto bytes = sample(5000);
  for (const auto codec : codecs) {
    if (codec == Compression::none) continue;
    const auto whole = compress(codec, bytes);
    for (std::size_t size = 0; size < whole.size(); size += 1 + whole.size() / 50) {
      const auto part = decompress(codec, ByteView(whole).first(size));
      EXPECT_FALSE(part.ok() && *part == bytes) << static_cast<int>(codec) << ", " << size;
    }
  }
}

TEST(Crc32, HasTheCheckValueOfGzip) {
  EXPECT_EQ(crc32(view_of("123456789")), 0xcbf43926U);
  EXPECT_EQ(crc32({}), 0U);
}

}  // namespace
}  // namespace logquake::kafka::wire::compression_test
