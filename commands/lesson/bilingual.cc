#include "commands/lesson/bilingual.h"

#include <algorithm>

#include "reports/locales/catalogue.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

std::string in(Language language, const Phrase& phrase) {
  return language == Language::korean ? report::korean().render(phrase) : phrase.text();
}

std::string_view code_of(Language language) { return language == Language::korean ? "ko" : "en"; }

std::optional<Language> language_named(std::string_view text) {
  const auto code = text.substr(0, text.find_first_of("_-.@"));
  for (const auto language : {Language::english, Language::korean}) {
    if (code == code_of(language)) return language;
  }
  return std::nullopt;
}

std::vector<std::string> quoted_code(std::string_view text) {
  std::vector<std::string> codes;
  while (true) {
    const auto begin = text.find('`');
    if (begin == std::string_view::npos) return codes;
    const auto end = text.find('`', begin + 1);
    if (end == std::string_view::npos) return codes;
    codes.emplace_back(text.substr(begin + 1, end - begin - 1));
    text.remove_prefix(end + 1);
  }
}

int count_sentences(std::string_view text) {
  int sentences = 0;
  bool is_code = false;
  bool is_open = false;  // a sentence has begun
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == '`') is_code = !is_code;
    if (c != ' ' && c != '\n') is_open = true;
    const bool ends_word = at + 1 == text.size() || text[at + 1] == ' ' || text[at + 1] == '\n';
    if (is_code || !ends_word || (c != '.' && c != '?' && c != '!')) continue;
    ++sentences;
    is_open = false;
  }
  return sentences + (is_open ? 1 : 0);
}

}  // namespace logquake::scenario
