// A file's lines, the last one first, in little memory: what led to a fact stands before it.
#pragma once

#include <fstream>
#include <optional>
#include <string>
#include <string_view>

namespace logquake::scenario {

class LinesFromTheEnd {
 public:
  /// A file that cannot be read has no lines.
  explicit LinesFromTheEnd(const std::string& path);

  /// The line before the one given last, without its line break; it is there until the next call.
  std::optional<std::string_view> next();
  /// How many bytes follow the last line break: a line that was never finished, and is not given.
  std::size_t unfinished() const { return unfinished_; }

 private:
  bool read_more();

  std::ifstream file_;
  std::streamoff begin_ = 0;  // of `text_` in the file
  std::string text_;
  std::size_t end_ = 0;  // of what has not been given
  std::size_t unfinished_ = 0;
};

}  // namespace logquake::scenario
