// Texts in the learner's language. Settings, commands and what programs print are never translated.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/phrase.h"

namespace logquake::scenario {

enum class Language : std::uint8_t { english, korean };

/// "en", "ko".
std::string_view code_of(Language language);
/// Of "ko" and of a locale's name, "ko_KR.UTF-8"; nothing for other languages.
std::optional<Language> language_named(std::string_view text);

struct Bilingual {
  std::string english;
  std::string korean;

  const std::string& in(Language language) const {
    return language == Language::korean ? korean : english;
  }
  bool operator==(const Bilingual&) const = default;
};

/// Returns one of logquake's own messages in that language.
std::string in(Language language, const Phrase& phrase);

/// What stands between backticks, in order: must be the same in every language.
std::vector<std::string> quoted_code(std::string_view text);
/// How many sentences the text has; what stands between backticks ends none.
int count_sentences(std::string_view text);

}  // namespace logquake::scenario
