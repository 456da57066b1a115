// What runs say in English, such as "40 trial.ticked, expected at least 60", in another language.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace logquake::scenario {

/// Patterns of sentences, each with its translation; the first that fits counts. In a pattern
/// {name} is one word, {count} a number and {name...} any text. In the translation {name} stands
/// for what was found there, {?name} for its own translation where there is one, and {*name} for
/// that too, but without one the pattern does not fit. reports/page/src/data/phrases.ts reads the
/// same files.
class Phrasebook {
 public:
  /// `json` is an object of patterns and translations.
  explicit Phrasebook(std::string_view json);

  /// Nothing where no pattern fits.
  std::optional<std::string> translation_of(std::string_view sentence) const;

 private:
  struct Piece {
    std::string text;  // as it stands, or the name of a place
    bool is_place = false;
    char mark = ' ';  // '?' or '*' before the name
    bool is_long = false;
  };
  struct Phrase {
    std::vector<Piece> pattern;
    std::vector<Piece> translation;
  };
  using Places = std::map<std::string, std::string_view, std::less<>>;

  static std::vector<Piece> pieces_of(std::string_view text);
  static bool may_have(const Piece& place, char letter);
  static bool fits(std::string_view sentence, const std::vector<Piece>& pattern, std::size_t from,
                   Places& places);
  std::optional<std::string> filled(const std::vector<Piece>& translation,
                                    const Places& places) const;

  std::vector<Phrase> phrases_;
};

/// Of what lessons and their runs say: findings.ko.json.
const Phrasebook& korean_findings();

}  // namespace logquake::scenario
