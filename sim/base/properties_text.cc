#include "sim/base/properties_text.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <utility>

#include "sim/base/format.h"
#include "sim/base/hot.h"

namespace logquake {
namespace {

bool is_blank(char c) { return c == ' ' || c == '\t' || c == '\f'; }
bool is_line_end(char c) { return c == '\n' || c == '\r'; }

/// A character and where it stood, so that what is joined and unescaped keeps its places.
struct PlacedCharacter {
  char character = 0;
  TextPlace place{};
};
using Line = std::vector<PlacedCharacter>;

/// Walks through a text and knows where it is.
class Cursor {
 public:
  Cursor(std::string_view text, std::size_t begin) : text_(text), place_{1, 1, begin} {
    text_.remove_prefix(begin);
  }

  bool at_end() const { return text_.empty(); }
  char peek() const { return text_.front(); }
  TextPlace place() const { return place_; }

  PlacedCharacter take() {
    const PlacedCharacter taken{text_.front(), place_};
    text_.remove_prefix(1);
    ++place_.offset;
    const bool ends_line =
        taken.character == '\n' || (taken.character == '\r' && !text_.starts_with('\n'));
    const bool begins_character =
        text_.empty() || (static_cast<unsigned char>(text_.front()) & 0xC0U) != 0x80U;
    if (ends_line) {
      place_ = {place_.line + 1, 1, place_.offset};
    } else if (begins_character && taken.character != '\r') {
      ++place_.column;
    }
    return taken;
  }
  void take_line_end() {
    if (!at_end() && take().character == '\r' && text_.starts_with('\n')) take();
  }

 private:
  std::string_view text_;
  TextPlace place_;
};

/// The next logical line: comments and blank lines are skipped, continued lines are joined without
/// the blanks that they begin with. Empty at the end of the text.
Line next_line(Cursor& cursor) {
  Line line;
  while (!cursor.at_end()) {
    while (!cursor.at_end() && is_blank(cursor.peek())) cursor.take();
    const bool is_comment =
        line.empty() && !cursor.at_end() && (cursor.peek() == '#' || cursor.peek() == '!');
    bool goes_on = false;  // an odd number of backslashes stands last
    while (!cursor.at_end() && !is_line_end(cursor.peek())) {
      const auto taken = cursor.take();
      if (is_comment) continue;
      goes_on = taken.character == '\\' && !goes_on;
      line.push_back(taken);
    }
    if (goes_on) line.pop_back();
    if (!cursor.at_end()) cursor.take_line_end();
    if (!goes_on && !line.empty()) break;
  }
  return line;
}

void append_utf8(std::string& out, std::uint32_t code) {
  const auto add = [&out](std::uint32_t byte) { out += static_cast<char>(byte); };
  if (code < 0x80) {
    add(code);
  } else if (code < 0x800) {
    add(0xC0U | code >> 6U);
    add(0x80U | (code & 0x3FU));
  } else if (code < 0x10000) {
    add(0xE0U | code >> 12U);
    add(0x80U | (code >> 6U & 0x3FU));
    add(0x80U | (code & 0x3FU));
  } else {
    add(0xF0U | code >> 18U);
    add(0x80U | (code >> 12U & 0x3FU));
    add(0x80U | (code >> 6U & 0x3FU));
    add(0x80U | (code & 0x3FU));
  }
}

/// Turns the escapes of one key or value into what they mean.
class Unescaper {
 public:
  Unescaper(const Line& line, std::size_t begin, std::size_t end)
      : line_(line), at_(begin), end_(end) {}

  std::string text;
  std::vector<TextPlace> malformed;  // each \u without four hexadecimal digits

  void run() {
    while (at_ < end_) {
      const char c = line_[at_++].character;
      if (c != '\\' || at_ == end_) {
        if (c != '\\') text += c;
        continue;
      }
      const char escaped = line_[at_++].character;
      if (escaped == 'u') {
        unicode();
      } else {
        text += escaped == 't'   ? '\t'
                : escaped == 'n' ? '\n'
                : escaped == 'r' ? '\r'
                : escaped == 'f' ? '\f'
                                 : escaped;
      }
    }
  }

 private:
  // The four digits at `at`, which may lie beyond the end.
  bool hexadecimal(std::size_t at, std::uint32_t& code) const {
    constexpr std::size_t digits = 4;
    if (at + digits > end_) return false;
    std::string number;
    for (std::size_t each = 0; each < digits; ++each) number += line_[at + each].character;
    const auto* const end = number.data() + number.size();
    const auto [stopped, error] = std::from_chars(number.data(), end, code, 16);
    return error == std::errc() && stopped == end;
  }

  void unicode() {
    std::uint32_t code = 0;
    if (!hexadecimal(at_, code)) {
      malformed.push_back(line_[at_ - 2].place);
      text += "\\u";
      return;
    }
    at_ += 4;
    // Java's characters are those of UTF-16: two escapes may be one character.
    std::uint32_t low = 0;
    const bool is_pair = code >= 0xD800 && code < 0xDC00 && at_ + 6 <= end_ &&
                         line_[at_].character == '\\' && line_[at_ + 1].character == 'u' &&
                         hexadecimal(at_ + 2, low) && low >= 0xDC00 && low < 0xE000;
    if (is_pair) {
      code = 0x10000 + ((code - 0xD800) << 10U) + (low - 0xDC00);
      at_ += 6;
    } else if (code >= 0xD800 && code < 0xE000) {
      code = 0xFFFD;  // half a character
    }
    append_utf8(text, code);
  }

  const Line& line_;
  std::size_t at_;
  std::size_t end_;
};

PropertyEntry entry_of(const Line& line, TextPlace line_end, PropertiesText& read) {
  std::size_t key_end = 0;
  while (key_end < line.size()) {
    const char c = line[key_end].character;
    if (c == '=' || c == ':' || is_blank(c)) break;
    key_end += c == '\\' ? 2 : 1;
  }
  key_end = std::min(key_end, line.size());
  std::size_t begin = key_end;
  const auto skip_blanks = [&] {
    while (begin < line.size() && is_blank(line[begin].character)) ++begin;
  };
  skip_blanks();
  if (begin < line.size() && (line[begin].character == '=' || line[begin].character == ':')) {
    ++begin;
    skip_blanks();
  }
  Unescaper key(line, 0, key_end);
  key.run();
  Unescaper value(line, begin, line.size());
  value.run();
  for (const auto* part : {&key, &value}) {
    for (const auto place : part->malformed) {
      read.remarks.push_back({key.text, place,
                              "\\u without four hexadecimal digits: Java refuses the whole text; "
                              "write \\\\ for a backslash"});
    }
  }
  return {std::move(key.text), std::move(value.text), line.front().place,
          begin < line.size() ? line[begin].place : line_end};
}

}  // namespace

const PropertyEntry* PropertiesText::find(std::string_view key) const {
  const auto found = std::find_if(entries.rbegin(), entries.rend(),
                                  [key](const PropertyEntry& entry) { return entry.key == key; });
  return found == entries.rend() ? nullptr : &*found;
}

std::map<std::string, std::string> PropertiesText::values() const {
  std::map<std::string, std::string> values;
  for (const auto& entry : entries) values.insert_or_assign(entry.key, entry.value);
  return values;
}

LOGQUAKE_HOT PropertiesText read_properties(std::string_view text) {
  constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";
  PropertiesText read;
  const bool is_marked = text.starts_with(byte_order_mark);
  Cursor cursor(text, is_marked ? byte_order_mark.size() : 0);
  while (!cursor.at_end()) {
    const Line line = next_line(cursor);
    if (line.empty()) break;
    auto line_end = line.back().place;
    ++line_end.column;
    ++line_end.offset;
    read.entries.push_back(entry_of(line, line_end, read));
  }
  if (is_marked && !read.entries.empty() && read.entries.front().key_place.line == 1) {
    read.remarks.push_back({read.entries.front().key, read.entries.front().key_place,
                            "the text begins with a byte order mark, which Java reads as part of "
                            "this name; save it without one"});
  }
  std::map<std::string_view, const PropertyEntry*> last;
  for (const auto& entry : read.entries) {
    const auto [earlier, is_new] = last.emplace(entry.key, &entry);
    if (is_new) continue;
    read.remarks.push_back(
        {entry.key, entry.key_place,
         format("is also set in line {}; this value wins", earlier->second->key_place.line)});
    earlier->second = &entry;
  }
  return read;
}

}  // namespace logquake
