#include "reports/locales/catalogue.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <sstream>
#include <utility>

#include "sim/base/check.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"
#include "sim/base/phrase.h"

namespace logquake::report {
namespace {

/// Korean spells a particle by the syllable before it, so translations write both forms: "이(가)".
/// Both forms stay after a name, because its pronunciation is not known.
std::string with_particles(std::string text) {
  constexpr auto particles = std::to_array<std::pair<std::string_view, std::string_view>>(
      {{"이(가)", "가"}, {"은(는)", "는"}, {"을(를)", "를"}, {"과(와)", "와"}});
  constexpr std::size_t syllable_bytes = 3;
  constexpr unsigned first_syllable = 0xac00;
  constexpr unsigned last_syllable = 0xd7a3;
  constexpr unsigned final_consonants = 28;  // Unicode's order of syllables; the first is none
  for (const auto& [both, after_vowel] : particles) {
    for (auto at = text.find(both, syllable_bytes); at != text.npos; at = text.find(both, at + 1)) {
      const auto byte = [&](std::size_t back) {
        return unsigned{static_cast<unsigned char>(text[at - back])};
      };
      const auto code = (byte(3) & 0xfU) << 12U | (byte(2) & 0x3fU) << 6U | (byte(1) & 0x3fU);
      if ((byte(3) & 0xf0U) != 0xe0U || code < first_syllable || code > last_syllable) continue;
      const bool ends_in_vowel = (code - first_syllable) % final_consonants == 0;
      text.replace(at, both.size(), ends_in_vowel ? after_vowel : both.substr(0, syllable_bytes));
    }
  }
  return text;
}

/// The name of a setting, an assignment and an SQL keyword are the same in every language.
bool has_words(std::string_view pattern) {
  const auto is_small = [](char each) { return each >= 'a' && each <= 'z'; };
  if (std::ranges::none_of(pattern, is_small)) return false;
  if (pattern.find_first_of(" {") != pattern.npos) return true;
  // A single word may begin with a capital and end with a period.
  return std::ranges::all_of(pattern.substr(1, pattern.size() - 2), is_small);
}

}  // namespace

Catalogue::Catalogue(std::string_view po_file) {
  std::string context;
  std::string id;
  std::string* field = nullptr;
  std::istringstream lines{std::string(po_file)};
  for (std::string line; std::getline(lines, line);) {
    const auto quote = line.find('"');
    if (quote == line.npos || line.starts_with('#')) continue;
    if (line.starts_with("msgctxt")) {
      field = &context;
    } else if (line.starts_with("msgid")) {
      field = &id;
    } else if (line.starts_with("msgstr")) {
      field = &contexts_[std::exchange(context, {})][std::exchange(id, {})];
    }
    LOGQUAKE_CHECK(field != nullptr, "a string of a PO file follows a keyword");
    *field += parsed_json<nlohmann::json>(line.substr(quote)).get<std::string>();
  }
  contexts_[""].erase("");  // the file's header
}

const Catalogue::Entries& Catalogue::entries(std::string_view context) const {
  const auto found = contexts_.find(context);
  LOGQUAKE_CHECK(found != contexts_.end(), "the catalogue has the context");
  return found->second;
}

std::string Catalogue::render(const Phrase& phrase) const {
  const auto pattern = phrase.pattern();
  const auto found = entries().find(pattern);
  const bool is_translated = found != entries().end();
  // A user's text, such as a scenario's `about`, may happen to equal a template with arguments.
  if (phrase.arguments().empty() && pattern.find("{}") != pattern.npos) return phrase.text();
  if (!is_translated && (pattern.empty() || has_words(pattern))) return phrase.text();
  std::vector<Phrase> arguments;
  for (const auto& each : phrase.arguments()) arguments.emplace_back(render(each));
  return with_particles(
      Phrase::filled(is_translated ? found->second : pattern, std::move(arguments)));
}

std::vector<std::string> Catalogue::missing(const Phrase& phrase) const {
  std::vector<std::string> patterns;
  const auto found = entries().find(phrase.pattern());
  const bool is_translated = found != entries().end();
  if (!is_translated && has_words(phrase.pattern())) patterns.emplace_back(phrase.pattern());
  for (std::size_t at = 0; at < phrase.arguments().size(); ++at) {
    if (is_translated && found->second.find(format("{{{}}}", at)) == std::string::npos) continue;
    std::ranges::move(missing(phrase.arguments()[at]), std::back_inserter(patterns));
  }
  return patterns;
}

}  // namespace logquake::report
