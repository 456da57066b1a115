// What stands behind the header of a compressed record batch. Source: K-LOG-3.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "models/protocol/errors.h"
#include "sim/base/bytes.h"

namespace logquake::kafka::wire {

enum class Compression : std::uint8_t { none, gzip, snappy, lz4, zstd };

/// As settings name it: "none", "gzip"; nothing for any other word.
std::optional<Compression> codec_named(std::string_view name);

inline constexpr std::size_t most_decompressed_bytes = std::size_t{128} << 20;  // chosen

/// As Kafka's own clients do it; snappy in the blocks of snappy-java. Another version of a library
/// may write other bytes.
Bytes compress(Compression codec, ByteView bytes);

/// Takes snappy also in one bare block, as C clients send it. Errors: CORRUPT_MESSAGE, also for
/// more than `most` bytes.
Outcome<Bytes> decompress(Compression codec, ByteView bytes,
                          std::size_t most = most_decompressed_bytes);

/// The CRC of gzip: messages older than record batches carry it, and librdkafka spreads keys by it.
/// Source: RFC 1952 section 8.
std::uint32_t crc32(ByteView bytes);

}  // namespace logquake::kafka::wire
