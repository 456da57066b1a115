#include "harness/document/utf16.h"

#include <cstddef>
#include <cstdint>

namespace logquake::scenario {

void append_as_utf8(std::string& text, std::uint32_t character) {
  const auto continuation = [&](unsigned shift) {
    text += static_cast<char>(0x80U | ((character >> shift) & 0x3fU));
  };
  if (character < 0x80U) {
    text += static_cast<char>(character);
  } else if (character < 0x800U) {
    text += static_cast<char>(0xc0U | (character >> 6U));
    continuation(0);
  } else if (character < 0x10000U) {
    text += static_cast<char>(0xe0U | (character >> 12U));
    continuation(6);
    continuation(0);
  } else {
    text += static_cast<char>(0xf0U | (character >> 18U));
    continuation(12);
    continuation(6);
    continuation(0);
  }
}

std::string without_utf16(std::string text) {
  const bool is_little = text.starts_with("\xff\xfe");
  if ((!is_little && !text.starts_with("\xfe\xff")) || text.size() % 2 != 0) return text;
  const auto unit = [&](std::size_t at) {
    const auto first = static_cast<unsigned char>(text[at]);
    const auto second = static_cast<unsigned char>(text[at + 1]);
    return is_little ? first | (std::uint32_t{second} << 8U)
                     : second | (std::uint32_t{first} << 8U);
  };
  std::string plain;
  for (std::size_t at = 2; at < text.size(); at += 2) {
    auto character = unit(at);
    if (character >= 0xd800U && character < 0xe000U) {  // half of a pair
      const auto low = at + 2 < text.size() ? unit(at + 2) : 0;
      if (character >= 0xdc00U || low < 0xdc00U || low >= 0xe000U) return text;
      character = 0x10000U + ((character - 0xd800U) << 10U) + (low - 0xdc00U);
      at += 2;
    }
    append_as_utf8(plain, character);
  }
  return plain;
}

}  // namespace logquake::scenario
