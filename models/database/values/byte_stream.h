// Numbers and texts as a server's logs hold them: the least significant byte first.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <boost/endian/conversion.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "sim/base/bytes.h"
#include "sim/base/hot.h"

namespace logquake::database {

class ByteWriter {
 public:
  LOGQUAKE_HOT void number(std::uint64_t value, std::size_t size = 8) {
    if (size == 1 && out_.capacity() > 0) return out_.push_back(static_cast<std::byte>(value));
    const auto little =
        std::bit_cast<std::array<std::byte, 8>>(boost::endian::native_to_little(value));
    raw(ByteView(little).first(size));
  }
  void big_endian(std::uint64_t value, std::size_t size) {
    logquake::append_big_endian(out_, value, size);
  }
  /// MariaDB's length-encoded integer: one byte up to 250.
  void packed(std::uint64_t value) {
    if (value < 251) return number(value, 1);
    const bool is_short = value <= 0xffff;
    number(is_short ? 252 : 254, 1);
    number(value, is_short ? 2 : 8);
  }
  void raw(ByteView bytes) {
    if (out_.capacity() == 0) out_.reserve(128);  // chosen: saves the first six reallocations
    out_.insert(out_.end(), bytes.begin(), bytes.end());
  }
  void raw(std::string_view text) { raw(view_of(text)); }
  /// With its length in front, in `size` bytes.
  void text(std::string_view text, std::size_t size = 4) {
    number(text.size(), size);
    raw(text);
  }

  ByteView bytes() const { return out_; }
  Bytes take() { return std::move(out_); }

 private:
  Bytes out_;
};

/// Past the end it reads zeroes and empty texts, and is no longer ok().
class ByteReader {
 public:
  /// `bytes` must outlive the reader.
  explicit ByteReader(ByteView bytes) : bytes_(bytes) {}
  bool ok() const { return ok_; }
  bool at_end() const { return bytes_.empty(); }
  void fail() {
    ok_ = false;
    bytes_ = {};
  }

  ByteView raw(std::size_t size) {
    if (bytes_.size() < size) {
      fail();
      return {};
    }
    return std::exchange(bytes_, bytes_.subspan(size)).first(size);
  }
  ByteView rest() { return raw(bytes_.size()); }
  std::uint64_t number(std::size_t size = 8) {
    const ByteView bytes = raw(size);
    std::uint64_t value = 0;
    for (std::size_t i = 0; i < bytes.size(); ++i)
      value |= std::to_integer<std::uint64_t>(bytes[i]) << (8 * i);
    return value;
  }
  std::uint64_t big_endian(std::size_t size) {
    std::uint64_t value = 0;
    for (const std::byte byte : raw(size))
      value = value << 8 | std::to_integer<std::uint64_t>(byte);
    return value;
  }
  std::uint64_t packed() {
    const std::uint64_t first = number(1);
    return first < 251 ? first : number(first == 252 ? 2 : 8);
  }
  std::string text(std::size_t size = 4) { return std::string(text_of(raw(number(size)))); }

 private:
  ByteView bytes_;
  bool ok_ = true;
};

}  // namespace logquake::database
