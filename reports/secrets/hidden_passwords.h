// Replaces passwords, keys and tokens by stars.
#pragma once

#include <bitset>
#include <concepts>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/phrase.h"

namespace logquake::report {

/// The secrets of some configuration texts, to be hidden in whatever is derived from them.
///
/// A secret becomes stars of its length. Equal secrets stay equal and different ones end in
/// different numbers, so a scenario with stars behaves as before. A secret is hidden wherever it
/// occurs, unless it is an ordinary word, a number or a name in the texts ("root", "1"): stars
/// everywhere would garble the output and give it away. That is hidden only in a password's place.
class Secrets {
 public:
  Secrets() = default;
  /// Secrets are numbered in the order of the texts.
  explicit Secrets(const std::vector<std::string_view>& texts);

  /// Also hides unknown values where the syntax leaves no doubt, such as a real client's.
  std::string hide(std::string_view text) const;
  /// A phrase with a secret loses its template, whose arguments would still have the secret.
  Phrase hide(const std::same_as<Phrase> auto& phrase) const {
    auto hidden = hide(std::string_view(phrase));
    return hidden == phrase ? phrase : Phrase(std::move(hidden));
  }
  /// Hides no unknown values.
  std::string hide_known(std::string_view text) const;
  /// For a file that is read again: in YAML the stars are quoted, or they would be an alias.
  std::string hide_in_file(std::string_view text) const;
  /// Changes only the contents of strings, so that the result is JSON too.
  std::string hide_in_json(std::string_view json) const;
  /// Puts known secrets back where their stars are in a password's place.
  std::string restore(std::string_view text) const;

 private:
  enum class Mode : std::uint8_t { output, known, file };
  using Masks = std::map<std::string, std::string, std::less<>>;

  std::string hide(std::string_view text, Mode mode) const;
  void hide_everywhere(const std::string& spelling, const std::string& mask);
  const Masks::value_type* spelling_at(std::string_view text, std::size_t at) const;
  void keep_names_visible(std::string_view text);

  Masks masks_;      // by secret
  Masks spellings_;  // of the secrets that are hidden everywhere: plain, escaped, in hex
  std::set<std::size_t, std::greater<>> lengths_;  // of the spellings
  std::bitset<1U << 16U> beginnings_;              // their first two bytes
};

/// Whether that is what a secret is replaced by.
bool is_mask(std::string_view value);

/// The text with its own secrets hidden.
std::string with_hidden_passwords(std::string text);

/// Each secret and each mask as one star, to compare texts of which only one may be hidden.
std::string without_secrets(std::string text);

}  // namespace logquake::report
