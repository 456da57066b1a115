// Where the characters of a text stand in the file that it was read from: escapes, trimmed line
// breaks and files of their own make that more than counting.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/problems.h"

namespace logquake::scenario {

struct TextSource {
  /// From `offset` on the characters follow one another, beginning at `place`.
  struct Mark {
    std::size_t offset = 0;
    Place place;
    std::string file{};  // for a text that is assembled from several files
    bool operator==(const Mark&) const = default;
  };
  std::string file;         // that the text is all of; empty: the document's own
  std::vector<Mark> marks;  // in order; none: all follow the first one
  bool is_missing = false;  // the file cannot be read, which has been told
};

/// The place of the character at `offset` of `text`, whose first character stands at `start`.
Place place_in(std::string_view text, std::size_t offset, Place start);

/// The marks of a TOML string: `source` begins with its quotes, which stand at `quote`, and `text`
/// is what it says. The first mark is that of the first character. Source: TOML 1.0.0, "String".
std::vector<TextSource::Mark> marks_of_string(std::string_view source, Place quote,
                                              std::string_view text);

}  // namespace logquake::scenario
