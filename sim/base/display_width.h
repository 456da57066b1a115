// How wide text stands on a terminal: a Hangul syllable takes two columns.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace logquake {

/// In columns. Expects readable text: UTF-8 without control characters.
std::size_t display_width(std::string_view text);

/// `text` filled up with spaces to `columns`.
std::string filled(std::string_view text, std::size_t columns);
/// `left` and `right` at the two ends of a line of `columns`, at least two spaces apart.
std::string at_both_ends(std::string_view left, std::string_view right, std::size_t columns);

/// Breaks at spaces so that no line is wider than `columns` (longer words stay whole), with
/// `indent` before each line but the first, whose first `used` columns are taken already.
std::string broken_at(std::string_view text, std::size_t columns, std::string_view indent,
                      std::size_t used = 0);

}  // namespace logquake
