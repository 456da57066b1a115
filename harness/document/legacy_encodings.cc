#include "harness/document/legacy_encodings.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "harness/document/ks_x_1001.h"
#include "harness/document/utf16.h"

namespace logquake::scenario {
namespace {

constexpr std::size_t ks_row_length = 94;
constexpr auto ks_hangul = ks_x_1001.substr(15 * ks_row_length, 25 * ks_row_length);

/// CP949 adds the syllables that KS X 1001 lacks, in the order of Unicode.
std::u16string added_hangul() {
  std::u16string added;
  for (char16_t syllable = u'가'; syllable <= u'힣'; ++syllable) {
    if (!std::ranges::binary_search(ks_hangul, syllable)) added += syllable;
  }
  return added;
}

/// '?' for a pair that is no character.
char16_t cp949_character(std::size_t lead, std::size_t trail) {
  if (lead < 0x81 || lead > 0xfd || trail == 0xff) return u'?';
  if (lead >= 0xa1 && trail >= 0xa1) return ks_x_1001[(lead - 0xa1) * ks_row_length + trail - 0xa1];
  // A row has the trail bytes A-Z, a-z, and those from 0x81 that KS X 1001 leaves free.
  auto index = lead < 0xa1 ? (lead - 0x81) * 178 : std::size_t{32} * 178 + (lead - 0xa1) * 84;
  if (trail >= 'A' && trail <= 'Z')
    index += trail - 'A';
  else if (trail >= 'a' && trail <= 'z')
    index += trail - 'a' + 26;
  else if (trail >= 0x81)
    index += trail - 0x81 + 52;
  else
    return u'?';
  static const auto added = added_hangul();
  return index < added.size() ? added[index] : u'?';
}

std::optional<std::string> from_cp949(std::string_view text) {
  std::string decoded;
  std::size_t pairs = 0;
  std::size_t common = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    char16_t character = static_cast<unsigned char>(text[at]);
    if (character >= 0x80) {
      if (++at == text.size()) return std::nullopt;
      const auto trail = static_cast<unsigned char>(text[at]);
      ++pairs;
      if (character >= 0xa1 && character <= 0xc8 && trail >= 0xa1) ++common;
      character = cp949_character(character, trail);
      if (character == u'?') return std::nullopt;
    }
    append_as_utf8(decoded, character);
  }
  // Western words can be valid CP949 too, but as Hanja ("öß") or rare syllables ("Än").
  if (2 * common < pairs) return std::nullopt;
  return decoded;
}

}  // namespace

std::size_t utf8_sequence_length(std::string_view text) {
  const auto byte = [&text](std::size_t at) { return static_cast<unsigned char>(text[at]); };
  const auto continues = [&](std::size_t at, unsigned low = 0x80, unsigned high = 0xbf) {
    return at < text.size() && byte(at) >= low && byte(at) <= high;
  };
  const unsigned first = byte(0);
  if (first < 0x80) return 1;
  if (first >= 0xc2 && first <= 0xdf) return continues(1) ? 2 : 0;
  if (first >= 0xe0 && first <= 0xef) {
    return continues(1, first == 0xe0 ? 0xa0 : 0x80, first == 0xed ? 0x9f : 0xbf) && continues(2)
               ? 3
               : 0;
  }
  if (first >= 0xf0 && first <= 0xf4) {
    return continues(1, first == 0xf0 ? 0x90 : 0x80, first == 0xf4 ? 0x8f : 0xbf) && continues(2) &&
                   continues(3)
               ? 4
               : 0;
  }
  return 0;
}

std::string from_legacy_encoding(std::string_view text) {
  if (auto korean = from_cp949(text)) return std::move(*korean);
  std::string decoded;
  while (!text.empty()) {
    const auto length = utf8_sequence_length(text);
    const unsigned byte = static_cast<unsigned char>(text.front());
    if (length > 0)
      decoded += text.substr(0, length);
    else
      append_as_utf8(decoded, byte < 0xa0 ? 0xfffdU : byte);
    text.remove_prefix(std::max<std::size_t>(length, 1));
  }
  return decoded;
}

}  // namespace logquake::scenario
