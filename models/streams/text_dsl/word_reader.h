// The words, quoted texts and signs of a topology, one after another. It keeps the first thing that
// is wrong, and is at its end from then on.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/streams/text_dsl/template.h"
#include "sim/base/time.h"

namespace logquake::streams {

struct WordProblem {
  enum class Code : std::uint8_t { syntax };
  Code code{};
  std::string message{};
  std::size_t offset = 0;  // in the text
};

std::string to_string(const WordProblem& problem);

class WordReader {
 public:
  /// `#` begins a comment; a line end, or a semicolon, is a sign of its own unless a | stands beside it.
  explicit WordReader(std::string_view text);

  bool is_at_end() const { return problem_ || at_ == words_.size(); }
  bool is_at_text() const { return !is_at_end() && words_[at_].is_quoted; }
  /// Whether the word after the next is that one.
  bool is_followed_by(std::string_view word) const;

  /// Takes these words, which blanks separate, if they are next.
  bool takes(std::string_view phrase);
  void expect(std::string_view phrase);
  std::string word(std::string_view what);
  std::string text(std::string_view what);
  Template text_with(const std::vector<std::string>& names);
  Duration duration();
  std::int64_t number();

  /// At the next word: "expected WHAT, found ...", with the nearest of `choices`.
  void fail_expected(std::string_view what, const std::vector<std::string>& choices = {});
  /// At the last word that was taken.
  void fail(std::string message);
  const std::optional<WordProblem>& problem() const { return problem_; }

 private:
  struct Word {
    std::string text;
    std::size_t offset = 0;
    bool is_quoted = false;
  };

  std::size_t read_quoted(std::string_view text, std::size_t from);

  std::vector<Word> words_;
  std::size_t at_ = 0;
  std::size_t size_;
  std::optional<WordProblem> problem_;
};

}  // namespace logquake::streams
