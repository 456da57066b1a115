#include "models/database/values/character_sets.h"

#include <algorithm>
#include <array>

#include "models/database/values/schema.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

// Texts are Unicode throughout: these are the sets whose limits the model keeps.
constexpr std::array<std::string_view, 4> modelled{"utf8mb4", "utf8mb3", "latin1", "ascii"};
constexpr std::array<std::string_view, 36> sets_left_out{
    "armscii8", "big5",  "binary",  "cp1250",  "cp1251", "cp1256", "cp1257", "cp850",   "cp852",
    "cp866",    "cp932", "dec8",    "eucjpms", "euckr",  "gb2312", "gbk",    "geostd8", "greek",
    "hebrew",   "hp8",   "keybcs2", "koi8r",   "koi8u",  "latin2", "latin5", "latin7",  "macce",
    "macroman", "sjis",  "swe7",    "tis620",  "ucs2",   "ujis",   "utf16",  "utf16le", "utf32"};
// What stands behind the character set's name; uca1400_... is apart.
constexpr std::array<std::string_view, 52> endings{"bin",
                                                   "nopad_bin",
                                                   "general_ci",
                                                   "general_cs",
                                                   "general_nopad_ci",
                                                   "unicode_ci",
                                                   "unicode_520_ci",
                                                   "unicode_nopad_ci",
                                                   "unicode_520_nopad_ci",
                                                   "bulgarian_ci",
                                                   "chinese_ci",
                                                   "chinese_nopad_ci",
                                                   "croatian_ci",
                                                   "czech_ci",
                                                   "czech_cs",
                                                   "danish_ci",
                                                   "english_ci",
                                                   "english_nopad_ci",
                                                   "esperanto_ci",
                                                   "estonian_ci",
                                                   "estonian_cs",
                                                   "german1_ci",
                                                   "german2_ci",
                                                   "hungarian_ci",
                                                   "icelandic_ci",
                                                   "japanese_ci",
                                                   "japanese_nopad_ci",
                                                   "korean_ci",
                                                   "korean_nopad_ci",
                                                   "latvian_ci",
                                                   "lithuanian_ci",
                                                   "myanmar_ci",
                                                   "persian_ci",
                                                   "polish_ci",
                                                   "roman_ci",
                                                   "romanian_ci",
                                                   "sinhala_ci",
                                                   "slovak_ci",
                                                   "slovenian_ci",
                                                   "spanish2_ci",
                                                   "spanish_ci",
                                                   "swedish_ci",
                                                   "swedish_nopad_ci",
                                                   "thai_520_w2",
                                                   "thai_ci",
                                                   "thai_nopad_ci",
                                                   "turkish_ci",
                                                   "turkish_nopad_ci",
                                                   "ukrainian_ci",
                                                   "vietnamese_ci",
                                                   "croatian_mysql561_ci",
                                                   "general_mysql500_ci"};

template <std::size_t N>
std::string_view found_in(const std::array<std::string_view, N>& names, std::string_view name) {
  const auto found = std::find_if(names.begin(), names.end(), [name](std::string_view known) {
    return same_name(known, name);
  });
  return found == names.end() ? std::string_view() : *found;
}

}  // namespace

SqlResult<std::string> character_set_named(std::string_view name) {
  if (same_name(name, "utf8")) name = "utf8mb3";  // old_mode has UTF8_IS_UTF8MB3
  if (const auto known = found_in(modelled, name); !known.empty()) return std::string(known);
  if (!found_in(sets_left_out, name).empty()) return not_modelled(format("character set {}", name));
  return SqlError::of(SqlErrorCode::unknown_character_set,
                      format("Unknown character set: '{}'", name));
}

SqlResult<std::string> collation_named(std::string_view name) {
  const SqlError unknown =
      SqlError::of(SqlErrorCode::unknown_collation, format("Unknown collation: '{}'", name));
  const auto line = name.find('_');
  if (same_name(name, "binary")) return not_modelled("collation binary");
  if (line == std::string_view::npos) return unknown;
  const auto character_set = character_set_named(name.substr(0, line));
  if (!character_set && character_set.error().code == SqlErrorCode::unknown_character_set)
    return unknown;
  const std::string_view ending = name.substr(line + 1);
  const auto known = found_in(endings, ending);
  const bool is_versioned = same_name(ending.substr(0, 8), "uca1400_");
  if (known.empty() && !is_versioned) return unknown;
  const bool ignores_case = known.ends_with("_ci") && known.find("nopad") == std::string_view::npos;
  if (!character_set || (!ignores_case && known != "bin"))
    return not_modelled(format("collation {}", name));
  return format("{}_{}", *character_set, known);
}

std::string default_collation(std::string_view character_set) {
  return format("{}_{}_ci", character_set, character_set == "latin1" ? "swedish" : "general");
}

std::string_view character_set_of(std::string_view collation) {
  return collation.substr(0, collation.find('_'));
}

int bytes_per_character(std::string_view character_set) {
  return character_set == "latin1" || character_set == "ascii" ? 1
         : character_set == "utf8mb3"                          ? 3
                                                               : 4;
}

std::span<const NumberedCollation> common_collations() {
  static constexpr auto all =
      std::to_array<NumberedCollation>({{"latin1_swedish_ci", 8},
                                        {"latin1_bin", 47},
                                        {"latin1_general_ci", 48},
                                        {"ascii_general_ci", 11},
                                        {"ascii_bin", 65},
                                        {"utf8mb3_general_ci", 33},
                                        {"utf8mb3_bin", 83},
                                        {"utf8mb3_unicode_ci", 192, 8},
                                        {"utf8mb3_unicode_520_ci", 214, 8},
                                        {"utf8mb4_general_ci", 45},
                                        {"utf8mb4_bin", 46},
                                        {"utf8mb4_unicode_ci", 224, 8},
                                        {"utf8mb4_unicode_520_ci", 246, 8}});
  return all;
}

}  // namespace logquake::database
