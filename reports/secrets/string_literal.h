// The backslash escapes that JSON, TOML, YAML and SQL have in common.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace logquake::report {

struct Unescaped {
  std::string text;
  std::vector<std::size_t> offsets;  // where each byte of `text` was, and then where the input ends
};

/// Decodes the inside of a string literal. Unknown escapes, and `\u` beyond ASCII, stay as they are.
Unescaped unescape(std::string_view literal);

/// The inside of the JSON string for `text`.
std::string json_escaped(std::string_view text);

}  // namespace logquake::report
