#include "harness/inspect/lines_from_the_end.h"

#include <algorithm>

namespace logquake::scenario {

LinesFromTheEnd::LinesFromTheEnd(const std::string& path) : file_(path, std::ios::binary) {
  file_.seekg(0, std::ios::end);
  begin_ = file_ ? static_cast<std::streamoff>(file_.tellg()) : 0;
  std::size_t after_break = 0;
  do {
    after_break = text_.rfind('\n') + 1;  // npos + 1 is zero
  } while (after_break == 0 && read_more());
  unfinished_ = text_.size() - after_break;
  end_ = after_break;
}

bool LinesFromTheEnd::read_more() {
  if (begin_ == 0) return false;
  constexpr std::size_t block = 1 << 20;  // chosen: a long line takes few readings
  const auto size = std::min(static_cast<std::streamoff>(std::max(block, text_.size())), begin_);
  std::string before(static_cast<std::size_t>(size), '\0');
  file_.seekg(begin_ - size);
  if (!file_.read(before.data(), size)) return false;
  begin_ -= size;
  text_.insert(0, before);
  end_ += before.size();
  return true;
}

std::optional<std::string_view> LinesFromTheEnd::next() {
  for (;;) {
    const auto break_before = end_ < 2 ? std::string::npos : text_.rfind('\n', end_ - 2);
    if (break_before != std::string::npos) {
      const std::size_t start = break_before + 1;
      const auto line = std::string_view(text_).substr(start, end_ - 1 - start);
      end_ = start;
      return line;
    }
    text_.resize(end_);
    if (read_more()) continue;
    if (end_ == 0) return std::nullopt;
    const auto line = std::string_view(text_).substr(0, end_ - 1);
    end_ = 0;
    return line;
  }
}

}  // namespace logquake::scenario
