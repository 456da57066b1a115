// What flows through a topology. Keys and values are text: there are no serdes.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace logquake::streams {

/// A key or a value; nothing is Java's null.
using Data = std::optional<std::string>;
/// Milliseconds, since 1970 or as a span.
using Timestamp = std::int64_t;
using Headers = std::map<std::string, std::string>;

inline constexpr Timestamp unknown_time = -1;

struct Record {
  Data key{};
  Data value{};
  Timestamp timestamp = 0;
  Headers headers{};
  // Of a table's updates only.
  Data old_value{};       // where an operator further down has asked for it
  bool is_latest = true;  // false: a versioned table has a newer value already

  Record with_key(Data other) const { return {std::move(other), value, timestamp, headers}; }
  Record with_value(Data other) const { return {key, std::move(other), timestamp, headers}; }
};

/// "a=1@9"; null is "null".
std::string to_string(const Record& record);

/// The key of a windowed result; as text "[a@0..10]". Source: S-WIN-7.
struct Windowed {
  std::string key{};
  Timestamp start = 0;
  Timestamp end = 0;

  /// Nothing where the text is no such key.
  static std::optional<Windowed> parse(std::string_view text);
};

std::string to_string(const Windowed& key);

}  // namespace logquake::streams
