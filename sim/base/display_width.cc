#include "sim/base/display_width.h"

#include <algorithm>
#include <array>

namespace logquake {
namespace {

struct CodePoints {
  char32_t first;
  char32_t last;
};

// Source: Unicode 15, EastAsianWidth.txt, W and F, joined where what lies between is not assigned
// or wide too.
constexpr std::array<CodePoints, 10> wide{{{0x1100, 0x115f},
                                           {0x2e80, 0x303e},
                                           {0x3041, 0xa4cf},
                                           {0xa960, 0xa97f},
                                           {0xac00, 0xd7a3},
                                           {0xf900, 0xfaff},
                                           {0xfe30, 0xfe6f},
                                           {0xff01, 0xff60},
                                           {0x1f300, 0x1f64f},
                                           {0x20000, 0x3fffd}}};

char32_t take_character(std::string_view& text) {
  const auto first = static_cast<unsigned char>(text.front());
  const std::size_t length = first < 0x80 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
  char32_t character = length == 1 ? first : first & (0xffU >> (length + 1));
  for (std::size_t at = 1; at < length && at < text.size(); ++at)
    character = (character << 6U) | (static_cast<unsigned char>(text[at]) & 0x3fU);
  text.remove_prefix(std::min(length, text.size()));
  return character;
}

}  // namespace

std::size_t display_width(std::string_view text) {
  std::size_t columns = 0;
  while (!text.empty()) {
    const auto character = take_character(text);
    const bool is_wide = std::any_of(wide.begin(), wide.end(), [character](const auto& range) {
      return range.first <= character && character <= range.last;
    });
    const bool is_combining = character >= 0x300 && character <= 0x36f;
    columns += is_wide ? 2 : is_combining ? 0 : 1;
  }
  return columns;
}

std::string filled(std::string_view text, std::size_t columns) {
  std::string whole(text);
  const auto width = display_width(text);
  if (width < columns) whole.append(columns - width, ' ');
  return whole;
}

std::string at_both_ends(std::string_view left, std::string_view right, std::size_t columns) {
  const auto taken = display_width(left) + display_width(right);
  const auto between = taken + 2 < columns ? columns - taken : 2;
  return std::string(left) + std::string(between, ' ') + std::string(right);
}

std::string broken_at(std::string_view text, std::size_t columns, std::string_view indent,
                      std::size_t used) {
  std::string lines;
  std::size_t width = used;
  bool is_line_empty = true;
  while (true) {
    const auto start = text.find_first_not_of(" \n");
    if (start == std::string_view::npos) return lines;
    const auto end = std::min(text.find_first_of(" \n", start), text.size());
    const auto word = text.substr(start, end - start);
    text.remove_prefix(end);
    const auto word_width = display_width(word);
    if (!is_line_empty && width + 1 + word_width > columns) {
      lines += '\n';
      lines += indent;
      width = display_width(indent);
      is_line_empty = true;
    }
    if (!is_line_empty) lines += ' ';
    width += word_width + (is_line_empty ? 0 : 1);
    lines += word;
    is_line_empty = false;
  }
}

}  // namespace logquake
