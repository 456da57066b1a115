#include "harness/document/text_source.h"

#include <algorithm>

namespace logquake::scenario {
namespace {

bool continues_a_character(char c) { return (static_cast<unsigned char>(c) & 0xc0U) == 0x80U; }

void step(Place& place, char c) {
  if (c == '\n') {
    ++place.line;
    place.column = 1;
  } else if (!continues_a_character(c)) {
    ++place.column;
  }
}

/// How many bytes of the source an escape takes, backslash included.
std::size_t length_of_escape(std::string_view source) {
  constexpr std::size_t plain = 2;
  if (source.size() < plain) return source.size();
  const std::size_t length = source[1] == 'u' ? 6 : source[1] == 'U' ? 10 : plain;
  return std::min(length, source.size());
}

/// How many bytes of the text the escape has become.
std::size_t length_of_character(std::string_view text) {
  std::size_t length = 1;
  while (length < text.size() && continues_a_character(text[length])) ++length;
  return std::min(length, text.size());
}

/// Walks over a string's source and over what it says, side by side.
class SourceWalk {
 public:
  SourceWalk(std::string_view source, Place quote, std::string_view text)
      : source_(source), text_(text), place_(quote) {}

  std::vector<TextSource::Mark> marks() {
    const bool has_escapes = source_.starts_with('"');
    const bool is_long = source_.starts_with("\"\"\"") || source_.starts_with("'''");
    advance(is_long ? 3 : 1);
    if (is_long) skip_line_break();
    mark();
    while (said_ < text_.size() && at_ < source_.size()) {
      if (has_escapes && source_[at_] == '\\') {
        if (!skip_trimmed_line_break()) say(length_of_escape(source_.substr(at_)));
      } else {
        // A parser may make one of a carriage return and a line feed.
        if (source_[at_] == '\r' && text_[said_] != '\r') advance(1);
        say(1);
      }
    }
    return std::move(marks_);
  }

 private:
  void advance(std::size_t count) {
    for (; count > 0 && at_ < source_.size(); --count) step(place_, source_[at_++]);
  }
  void skip_line_break() {
    if (source_.substr(at_).starts_with('\r')) ++at_;
    if (source_.substr(at_).starts_with('\n')) advance(1);
  }
  // A backslash at the end of a line takes the white space after it away.
  bool skip_trimmed_line_break() {
    const auto next = source_.find_first_not_of(" \t\r", at_ + 1);
    if (next == std::string_view::npos || source_[next] != '\n') return false;
    const auto end = std::min(source_.find_first_not_of(" \t\r\n", next), source_.size());
    advance(end - at_);
    mark();
    return true;
  }
  // One character of the text, for which the source has `length` bytes.
  void say(std::size_t length) {
    const auto said = length == 1 ? 1 : length_of_character(text_.substr(said_));
    Place expected = place_;
    for (std::size_t at = said_; at < said_ + said; ++at) step(expected, text_[at]);
    said_ += said;
    advance(length);
    if (expected != place_) mark();
  }
  void mark() {
    if (!marks_.empty() && marks_.back().offset == said_) {
      marks_.back().place = place_;
    } else {
      marks_.push_back({said_, place_});
    }
  }

  std::string_view source_;
  std::string_view text_;
  Place place_;
  std::size_t at_ = 0;
  std::size_t said_ = 0;
  std::vector<TextSource::Mark> marks_;
};

}  // namespace

Place place_in(std::string_view text, std::size_t offset, Place start) {
  for (const char c : text.substr(0, offset)) step(start, c);
  return start;
}

std::vector<TextSource::Mark> marks_of_string(std::string_view source, Place quote,
                                              std::string_view text) {
  return SourceWalk(source, quote, text).marks();
}

}  // namespace logquake::scenario
