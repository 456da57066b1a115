#include "harness/document/toml_bounds.h"

#include <cstdint>

#include "harness/document/legacy_encodings.h"
#include "harness/document/text_source.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

/// What is wrong with the character that `text` begins with; empty where it is one.
std::string trouble_with_character(std::string_view text, std::string_view control_hint) {
  const auto byte = static_cast<unsigned char>(text.front());
  const bool is_control =
      byte == 0x7f || (byte < 0x20 && byte != '\n' && byte != '\t' && byte != '\r');
  if (utf8_sequence_length(text) > 0 && !is_control) return {};
  return format("expected text in UTF-8, found the byte 0x{:02x}; {}", byte,
                is_control ? control_hint
                           : "if the file is saved in an older encoding (CP949, Latin-1), save it "
                             "as UTF-8");
}

/// Source: The Unicode Standard, section 23.8, "Byte Order Mark". Windows' Notepad calls such files
/// "Unicode".
bool is_utf16(std::string_view text) {
  return text.starts_with("\xff\xfe") || text.starts_with("\xfe\xff");
}

constexpr std::string_view utf16_message = "the file is saved as UTF-16; save it as UTF-8";

/// Walks over the text as TOML's lexer would, with just enough knowledge to tell brackets and dots
/// in the open from those inside strings and comments.
class Walk {
 public:
  Walk(std::string_view text, const std::string& file, const TomlBounds& bounds)
      : text_(text), file_(file), bounds_(bounds) {}

  std::optional<Problem> first_problem() {
    if (is_utf16(text_)) fail(std::string(utf16_message));
    while (at_ < text_.size() && !problem_) {
      const auto rest = text_.substr(at_);
      if (auto trouble = trouble_with_character(rest, wrong_file_hint); !trouble.empty()) {
        fail(std::move(trouble));
      } else {
        step(text_[at_], utf8_sequence_length(rest));
      }
    }
    return problem_;
  }

 private:
  enum class Inside : std::uint8_t { open, comment, text, literal, long_text, long_literal };

  void step(char c, std::size_t length) {
    switch (inside_) {
      case Inside::open:
        return step_in_the_open(c, length);
      case Inside::comment:
        if (c == '\n') inside_ = Inside::open;
        return advance(length);
      case Inside::text:
      case Inside::literal:
        if (c == '\\' && inside_ == Inside::text) return skip_escape();
        if (c == '\n' || c == (inside_ == Inside::text ? '"' : '\'')) inside_ = Inside::open;
        return advance(length);
      case Inside::long_text:
        if (c == '\\') return skip_escape();
        return step_in_long("\"\"\"", length);
      case Inside::long_literal:
        return step_in_long("'''", length);
    }
  }

  void step_in_the_open(char c, std::size_t length) {
    switch (c) {
      case '#':
        inside_ = Inside::comment;
        break;
      case '"':
        return open_string("\"\"\"", Inside::text, Inside::long_text);
      case '\'':
        return open_string("'''", Inside::literal, Inside::long_literal);
      case '[':
      case '{':
        parts_ = 1;
        if (++nesting_ > bounds_.nesting)
          fail(Phrase("expected at most {} nested brackets", bounds_.nesting));
        break;
      case ']':
      case '}':
        parts_ = 1;
        if (nesting_ > 0) --nesting_;
        break;
      case '.':
        if (++parts_ > bounds_.key_parts)
          fail(Phrase("expected at most {} parts in a dotted key", bounds_.key_parts));
        break;
      case '=':
      case ',':
      case '\n':
        parts_ = 1;
        break;
      default:
        break;
    }
    advance(length);
  }

  void open_string(std::string_view fence, Inside shorter, Inside longer) {
    const bool is_long = text_.substr(at_).starts_with(fence);
    inside_ = is_long ? longer : shorter;
    for (std::size_t i = 0; i < (is_long ? 3U : 1U); ++i) advance(1);
  }

  void step_in_long(std::string_view fence, std::size_t length) {
    if (!text_.substr(at_).starts_with(fence)) return advance(length);
    for (std::size_t i = 0; i < 3; ++i) advance(1);
    // Up to two quotes may stand directly before the fence: ''''' ends a string that ends with ''.
    while (at_ < text_.size() && text_[at_] == fence[0]) advance(1);
    inside_ = Inside::open;
  }

  void skip_escape() {
    advance(1);
    if (at_ < text_.size() && (text_[at_] == '"' || text_[at_] == '\\')) advance(1);
  }

  void advance(std::size_t length) {
    if (text_[at_] == '\n') {
      ++place_.line;
      place_.column = 1;
    } else {
      ++place_.column;
    }
    at_ += length;
  }

  void fail(Phrase message) {
    if (!problem_) problem_ = Problem{file_, place_, std::move(message)};
  }

  std::string_view text_;
  const std::string& file_;
  const TomlBounds& bounds_;
  std::size_t at_ = 0;
  Place place_{1, 1};
  Inside inside_ = Inside::open;
  int nesting_ = 0;
  int parts_ = 1;
  std::optional<Problem> problem_;
};

}  // namespace

std::optional<Problem> beyond_bounds(std::string_view text, const std::string& file,
                                     const TomlBounds& bounds) {
  if (text.size() > bounds.bytes) {
    return Problem{
        file, {}, format("expected at most {} bytes, found {}", bounds.bytes, text.size())};
  }
  return Walk(text, file, bounds).first_problem();
}

std::optional<Problem> no_text(std::string_view text, const std::string& file,
                               std::string_view control_hint) {
  if (is_utf16(text)) return Problem{file, {1, 1}, std::string(utf16_message)};
  for (std::size_t at = 0; at < text.size(); at += utf8_sequence_length(text.substr(at))) {
    if (auto trouble = trouble_with_character(text.substr(at), control_hint); !trouble.empty())
      return Problem{file, place_in(text, at, {1, 1}), std::move(trouble)};
  }
  return std::nullopt;
}

}  // namespace logquake::scenario
