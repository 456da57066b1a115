// Debezium's settings for single columns: masks, truncation, custom keys. Source: Debezium 2.7.0,
// ColumnMappers, Key.CustomKeyMapper.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/regex.h"

namespace logquake::connect {

/// column.mask.with.N.chars or column.truncate.to.N.chars.
struct ColumnRule {
  /// The rule of that key, still without columns; nothing for any other key.
  static std::optional<ColumnRule> named(std::string_view key);

  bool masks = false;  // otherwise it truncates
  std::int64_t length = 0;
  std::vector<Regex> columns{};
};

/// message.key.columns as one pattern per column, in key order; nothing if it is malformed.
std::optional<std::vector<Regex>> key_column_patterns(std::string_view text);

}  // namespace logquake::connect
