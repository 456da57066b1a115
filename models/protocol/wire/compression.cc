#include "models/protocol/wire/compression.h"

#include <lz4.h>
#include <lz4frame.h>
#include <snappy-c.h>
#include <zlib.h>
#include <zstd.h>

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <string_view>

#include "models/protocol/wire/primitives.h"
#include "sim/base/check.h"
#include "sim/base/format.h"

namespace logquake::kafka::wire {
namespace {

// Each of these returns nothing for bytes that its library does not understand, and for more than
// `most` bytes.
using Decompressed = std::optional<Bytes>;

constexpr std::array<std::string_view, 5> codec_names{"none", "gzip", "snappy", "lz4", "zstd"};

constexpr std::size_t growth = 64 << 10;  // chosen: by how much a result grows at once

char* chars(Bytes& bytes, std::size_t at = 0) { return reinterpret_cast<char*>(bytes.data()) + at; }
const char* chars(ByteView bytes) { return reinterpret_cast<const char*>(bytes.data()); }

Bytes to_gzip(ByteView bytes) {
  z_stream stream{};
  constexpr int gzip_window = 15 + 16;  // the largest, and a gzip header
  constexpr int memory_level = 8;       // zlib's own default
  LOGQUAKE_CHECK(deflateInit2(&stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, gzip_window, memory_level,
                              Z_DEFAULT_STRATEGY) == Z_OK,
                 "zlib takes its own defaults");
  Bytes out(deflateBound(&stream, static_cast<uLong>(bytes.size())));
  stream.next_in = reinterpret_cast<z_const Bytef*>(const_cast<char*>(chars(bytes)));
  stream.avail_in = static_cast<uInt>(bytes.size());
  stream.next_out = reinterpret_cast<Bytef*>(out.data());
  stream.avail_out = static_cast<uInt>(out.size());
  const int code = deflate(&stream, Z_FINISH);
  out.resize(stream.total_out);
  deflateEnd(&stream);
  LOGQUAKE_CHECK(code == Z_STREAM_END, "zlib has room for what it said it needs");
  return out;
}

Decompressed from_gzip(ByteView bytes, std::size_t most) {
  z_stream stream{};
  if (inflateInit2(&stream, 15 + 16) != Z_OK) return std::nullopt;
  const std::unique_ptr<z_stream, int (*)(z_stream*)> end(&stream, &inflateEnd);
  stream.next_in = reinterpret_cast<z_const Bytef*>(const_cast<char*>(chars(bytes)));
  stream.avail_in = static_cast<uInt>(bytes.size());
  Bytes out;
  std::size_t size = 0;
  while (size <= most) {
    out.resize(size + growth);
    stream.next_out = reinterpret_cast<Bytef*>(chars(out, size));
    stream.avail_out = static_cast<uInt>(growth);
    const int code = inflate(&stream, Z_NO_FLUSH);
    size += growth - stream.avail_out;
    if (code == Z_STREAM_END && stream.avail_in == 0 && size <= most) {
      out.resize(size);
      return out;
    }
    // Members may follow one another.
    if (code == Z_STREAM_END && inflateReset(&stream) != Z_OK) return std::nullopt;
    if (code != Z_STREAM_END && code != Z_OK) return std::nullopt;
  }
  return std::nullopt;
}

// The frame of snappy-java: this, two versions, and blocks with their length before them.
constexpr std::string_view snappy_java_magic("\x82SNAPPY\0", 8);
constexpr std::size_t snappy_java_block = 32 << 10;  // its default

Bytes to_snappy(ByteView bytes) {
  Writer out;
  out.raw(view_of(snappy_java_magic));
  out.int32(1);  // version
  out.int32(1);  // the oldest that can read it
  while (!bytes.empty()) {
    const auto part = bytes.first(std::min(bytes.size(), snappy_java_block));
    bytes = bytes.subspan(part.size());
    Bytes block(snappy_max_compressed_length(part.size()));
    auto size = block.size();
    LOGQUAKE_CHECK(snappy_compress(chars(part), part.size(), chars(block), &size) == SNAPPY_OK,
                   "snappy has room for what it said it needs");
    block.resize(size);
    out.bytes(block);
  }
  return std::move(out).take();
}

bool add_snappy_block(ByteView block, std::size_t most, Bytes& out) {
  std::size_t size = 0;
  if (snappy_uncompressed_length(chars(block), block.size(), &size) != SNAPPY_OK) return false;
  if (size > most - out.size()) return false;
  // A block says its size before anything proves it, but no byte of it makes more than 64.
  if (size / 64 > block.size()) return false;
  const auto begin = out.size();
  out.resize(begin + size);
  return snappy_uncompress(chars(block), block.size(), chars(out, begin), &size) == SNAPPY_OK;
}

Decompressed from_snappy(ByteView bytes, std::size_t most) {
  Bytes out;
  if (!text_of(bytes).starts_with(snappy_java_magic)) {
    if (!add_snappy_block(bytes, most, out)) return std::nullopt;
    return out;
  }
  Reader in(bytes.subspan(snappy_java_magic.size()));
  in.int32();
  in.int32();
  while (in.ok() && in.left() > 0) {
    const auto size = in.int32();
    if (size < 0 || !add_snappy_block(in.raw(static_cast<std::size_t>(size)), most, out))
      return std::nullopt;
  }
  if (!in.ok()) return std::nullopt;
  return out;
}

Bytes to_lz4(ByteView bytes) {
  LZ4F_preferences_t preferences{};
  preferences.frameInfo.blockSizeID = LZ4F_max64KB;
  preferences.frameInfo.blockMode = LZ4F_blockIndependent;  // Kafka reads no other
  Bytes out(LZ4F_compressFrameBound(bytes.size(), &preferences));
  const auto size =
      LZ4F_compressFrame(out.data(), out.size(), bytes.data(), bytes.size(), &preferences);
  LOGQUAKE_CHECK(!LZ4F_isError(size), "lz4 has room for what it said it needs");
  out.resize(size);
  return out;
}

std::uint32_t little_endian(Reader& in) {
  const auto value = in.uint32();
  return (value >> 24) | ((value >> 8) & 0xff00) | ((value & 0xff00) << 8) | (value << 24);
}

// Block by block, for the library insists on the checksum of the frame's header, which is wrong in
// messages of magic 0. Source: LZ4 frame format 1.6.
Decompressed from_lz4(ByteView bytes, std::size_t most) {
  constexpr std::uint32_t magic = 0x184d2204;
  constexpr std::uint32_t is_stored = 0x80000000;
  constexpr std::array<std::size_t, 4> block_sizes{64 << 10, 256 << 10, 1 << 20, 4 << 20};
  Reader in(bytes);
  if (little_endian(in) != magic) return std::nullopt;
  const auto byte = [&in] { return unsigned{static_cast<std::uint8_t>(in.int8())}; };
  const auto flags = byte();
  const auto size_code = (byte() >> 4) & 7;
  if (size_code < 4) return std::nullopt;
  const bool has_block_checksums = (flags & 0x10) != 0;
  in.raw(((flags & 0x08) ? 8 : 0) + ((flags & 0x01) ? 4 : 0) + 1);  // sizes and the checksum
  Bytes out;
  while (true) {
    const auto word = little_endian(in);
    const auto block = in.raw(word & ~is_stored);
    if (has_block_checksums && word != 0) in.uint32();
    if (!in.ok()) return std::nullopt;
    if (word == 0) return out;  // a checksum of the whole may follow
    const auto begin = out.size();
    // No byte of a block makes more than 255.
    const auto room = std::min({most - begin, block_sizes[size_code - 4], block.size() * 255});
    if (word & is_stored) {
      if (block.size() > room) return std::nullopt;
      out.insert(out.end(), block.begin(), block.end());
      continue;
    }
    out.resize(begin + room);
    const int size = LZ4_decompress_safe_usingDict(
        chars(block), chars(out, begin), static_cast<int>(block.size()), static_cast<int>(room),
        chars(out), static_cast<int>(begin));
    if (size < 0) return std::nullopt;
    out.resize(begin + static_cast<std::size_t>(size));
  }
}

Bytes to_zstd(ByteView bytes) {
  Bytes out(ZSTD_compressBound(bytes.size()));
  const auto size =
      ZSTD_compress(out.data(), out.size(), bytes.data(), bytes.size(), ZSTD_CLEVEL_DEFAULT);
  LOGQUAKE_CHECK(!ZSTD_isError(size), "zstd has room for what it said it needs");
  out.resize(size);
  return out;
}

// In steps, for frames of Kafka's clients do not tell their size.
Decompressed from_zstd(ByteView bytes, std::size_t most) {
  const std::unique_ptr<ZSTD_DStream, std::size_t (*)(ZSTD_DStream*)> stream(ZSTD_createDStream(),
                                                                             &ZSTD_freeDStream);
  ZSTD_inBuffer in{bytes.data(), bytes.size(), 0};
  Bytes out;
  std::size_t size = 0;
  while (size <= most) {
    out.resize(size + growth);
    ZSTD_outBuffer to{chars(out, size), growth, 0};
    const auto left = ZSTD_decompressStream(stream.get(), &to, &in);
    if (ZSTD_isError(left)) return std::nullopt;
    size += to.pos;
    if (left == 0 && in.pos == in.size && size <= most) {
      out.resize(size);
      return out;
    }
    if (in.pos == in.size && to.pos < growth) return std::nullopt;  // cut off
  }
  return std::nullopt;
}

Decompressed decompressed(Compression codec, ByteView bytes, std::size_t most) {
  switch (codec) {
    case Compression::none:
      return Bytes(bytes.begin(), bytes.end());
    case Compression::gzip:
      return from_gzip(bytes, most);
    case Compression::snappy:
      return from_snappy(bytes, most);
    case Compression::lz4:
      return from_lz4(bytes, most);
    case Compression::zstd:
      return from_zstd(bytes, most);
  }
  return std::nullopt;
}

}  // namespace

std::optional<Compression> codec_named(std::string_view name) {
  const auto* found = std::find(codec_names.begin(), codec_names.end(), name);
  if (found == codec_names.end()) return std::nullopt;
  return static_cast<Compression>(found - codec_names.begin());
}

Bytes compress(Compression codec, ByteView bytes) {
  switch (codec) {
    case Compression::none:
      break;
    case Compression::gzip:
      return to_gzip(bytes);
    case Compression::snappy:
      return to_snappy(bytes);
    case Compression::lz4:
      return to_lz4(bytes);
    case Compression::zstd:
      return to_zstd(bytes);
  }
  return {bytes.begin(), bytes.end()};
}

Outcome<Bytes> decompress(Compression codec, ByteView bytes, std::size_t most) {
  if (auto out = decompressed(codec, bytes, most)) return std::move(*out);
  return Error{ErrorCode::corrupt_message,
               format("{} bytes that {} does not understand, or that become more than {}",
                      bytes.size(), codec_names[static_cast<std::size_t>(codec)], most)};
}

std::uint32_t crc32(ByteView bytes) {
  return static_cast<std::uint32_t>(
      ::crc32(0, reinterpret_cast<const Bytef*>(bytes.data()), static_cast<uInt>(bytes.size())));
}

}  // namespace logquake::kafka::wire
