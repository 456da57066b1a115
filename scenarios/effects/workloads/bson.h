// MongoDB's documents. Source: the BSON specification, version 1.1.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace logquake::scenario::effects::bson {

// Source: MongoDB Wire Protocol.
inline constexpr std::uint64_t op_msg = 2013;
inline constexpr std::uint64_t longest_message = 48'000'000;

enum class Type : std::uint8_t {
  missing,
  real,
  string,
  document,
  array,
  binary,
  undefined,
  object_id,
  boolean,
  date,
  null,
  regex,
  pointer,
  code,
  symbol,
  scoped_code,
  int32,
  timestamp,
  int64,
  decimal,
  max_key = 127,
  min_key = 255
};

/// Borrows the bytes of its message.
struct Element {
  Type type = Type::missing;
  std::string_view name{};
  std::string_view bytes{};

  /// Of a document or an array. If it is damaged or cut short, the last one's type is `missing`.
  std::vector<Element> children() const;
  Element operator[](std::string_view child) const;
  /// Dates are in UTC, as SQL writes them; binary data is hex. Empty if it is missing.
  std::string text() const;
  /// The texts of all leaves by path. Nothing if the document is damaged.
  std::optional<std::map<std::string, std::string>> flattened() const;
};

Element first_of(std::string_view document);

/// Little-endian. Bytes past the end count as zero.
std::uint64_t number_at(std::string_view bytes, std::size_t at, std::size_t width = 4);
std::string int32(std::uint64_t value);
std::string field(Type type, std::string_view name, std::string_view bytes);
std::string text_field(std::string_view name, const std::string& text);
std::string document(const std::string& fields);
/// An OP_MSG whose body has these fields.
std::string message(const std::string& fields);

}  // namespace logquake::scenario::effects::bson
