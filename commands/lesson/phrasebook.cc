#include "commands/lesson/phrasebook.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "sim/base/json_text.h"

namespace logquake::scenario {
namespace {

constexpr std::size_t longest_sentence = 4000;  // chosen: what is longer is no sentence

/// Times as Korean writes them: "25.022초" for "25.022s".
std::string spelt(std::string_view value) {
  const auto number = value.substr(0, value.find_first_not_of("-.0123456789"));
  const auto unit = value.substr(number.size());
  const auto* korean = unit == "s" ? "초" : unit == "m" ? "분" : unit == "h" ? "시간" : nullptr;
  if (number.empty() || korean == nullptr) return std::string(value);
  return std::string(number) + korean;
}

}  // namespace

Phrasebook::Phrasebook(std::string_view json) {
  const auto phrases = parsed_json<nlohmann::ordered_json>(json);
  for (const auto& [pattern, translation] : phrases.items())
    phrases_.push_back({pieces_of(pattern), pieces_of(translation.get<std::string>())});
}

std::vector<Phrasebook::Piece> Phrasebook::pieces_of(std::string_view text) {
  std::vector<Piece> pieces;
  while (!text.empty()) {
    const auto begin = text.find('{');
    if (begin != 0) pieces.push_back({.text = std::string(text.substr(0, begin))});
    if (begin == text.npos) break;
    const auto end = text.find('}', begin);
    Piece place{.text = std::string(text.substr(begin + 1, end - begin - 1)), .is_place = true};
    if (place.text.starts_with('?') || place.text.starts_with('*')) {
      place.mark = place.text.front();
      place.text.erase(0, 1);
    }
    if (place.text.ends_with("...")) {
      place.is_long = true;
      place.text.resize(place.text.size() - 3);
    }
    pieces.push_back(std::move(place));
    text.remove_prefix(end + 1);
  }
  return pieces;
}

bool Phrasebook::may_have(const Piece& place, char letter) {
  if (place.text == "count") return (letter >= '0' && letter <= '9') || letter == ',';
  return place.is_long || letter != ' ';
}

bool Phrasebook::fits(std::string_view sentence, const std::vector<Piece>& pattern,
                      std::size_t from, Places& places) {
  if (from == pattern.size()) return sentence.empty();
  const auto& piece = pattern[from];
  if (!piece.is_place) {
    return sentence.starts_with(piece.text) &&
           fits(sentence.substr(piece.text.size()), pattern, from + 1, places);
  }
  for (std::size_t size = 1; size <= sentence.size(); ++size) {
    if (!may_have(piece, sentence[size - 1])) return false;
    if (!fits(sentence.substr(size), pattern, from + 1, places)) continue;
    places[piece.text] = sentence.substr(0, size);
    return true;
  }
  return false;
}

std::optional<std::string> Phrasebook::filled(const std::vector<Piece>& translation,
                                              const Places& places) const {
  std::string text;
  for (const auto& piece : translation) {
    if (!piece.is_place) {
      text += piece.text;
      continue;
    }
    const auto found = places.find(piece.text);
    if (found == places.end()) return std::nullopt;
    const auto own = piece.mark == ' ' ? std::nullopt : translation_of(found->second);
    if (piece.mark == '*' && !own) return std::nullopt;
    text += own ? *own : spelt(found->second);
  }
  return text;
}

std::optional<std::string> Phrasebook::translation_of(std::string_view sentence) const {
  if (sentence.size() > longest_sentence) return std::nullopt;
  for (const auto& phrase : phrases_) {
    Places places;
    if (!fits(sentence, phrase.pattern, 0, places)) continue;
    if (auto text = filled(phrase.translation, places)) return text;
  }
  return std::nullopt;
}

extern const std::string_view korean_findings_json;  // findings.ko.json

const Phrasebook& korean_findings() {
  static const Phrasebook phrases(korean_findings_json);
  return phrases;
}

}  // namespace logquake::scenario
