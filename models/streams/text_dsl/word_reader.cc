#include "models/streams/text_dsl/word_reader.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/format.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::streams {

std::string to_string(const WordProblem& problem) { return problem.message; }

WordReader::WordReader(std::string_view text) : size_(text.size()) {
  const auto last_is = [this](std::string_view sign) {
    return !words_.empty() && !words_.back().is_quoted && words_.back().text == sign;
  };
  for (std::size_t at = 0; at < text.size() && !problem_;) {
    const char first = text[at];
    if (first == '#') {
      at = std::min(text.find('\n', at), text.size());
    } else if (first == '"' || first == '\'') {
      at = read_quoted(text, at);
    } else if (first == '\n' || first == ';' || first == '|') {
      if (first == '|' && last_is("\n")) words_.pop_back();
      if (first == '|' || !(words_.empty() || last_is("\n") || last_is("|")))
        words_.push_back({first == '|' ? "|" : "\n", at});
      ++at;
    } else if (first == ' ' || first == '\t' || first == '\r') {
      ++at;
    } else {
      constexpr std::string_view signs = "=!<>";
      const auto end = std::min(signs.find(first) == std::string_view::npos
                                    ? text.find_first_of(" \t\r\n;|\"'#=!<>", at)
                                    : text.find_first_not_of(signs, at),
                                text.size());
      words_.push_back({std::string(text.substr(at, end - at)), at});
      at = end;
    }
  }
}

std::size_t WordReader::read_quoted(std::string_view text, std::size_t from) {
  const auto end = text.find_first_of(std::string{text[from], '\n'}, from + 1);
  if (end == std::string_view::npos || text[end] == '\n') {
    problem_ = WordProblem{{}, format("this {} is not closed on its line", text[from]), from};
    return text.size();
  }
  words_.push_back({std::string(text.substr(from + 1, end - from - 1)), from, true});
  return end + 1;
}

bool WordReader::is_followed_by(std::string_view word) const {
  return at_ + 1 < words_.size() && !words_[at_ + 1].is_quoted && words_[at_ + 1].text == word;
}

bool WordReader::takes(std::string_view phrase) {
  auto at = at_;
  while (!phrase.empty()) {
    const auto word = phrase.substr(0, phrase.find(' '));
    if (problem_ || at == words_.size() || words_[at].is_quoted || words_[at].text != word)
      return false;
    ++at;
    phrase.remove_prefix(std::min(word.size() + 1, phrase.size()));
  }
  at_ = at;
  return true;
}

void WordReader::expect(std::string_view phrase) {
  if (!takes(phrase)) fail_expected(format("\"{}\"", phrase));
}

std::string WordReader::word(std::string_view what) {
  if (!is_at_end() && !is_at_text() && words_[at_].text != "\n" && words_[at_].text != "|")
    return words_[at_++].text;
  fail_expected(what);
  return {};
}

std::string WordReader::text(std::string_view what) {
  if (is_at_text()) return words_[at_++].text;
  fail_expected(format("{} in quotes", what));
  return {};
}

Template WordReader::text_with(const std::vector<std::string>& names) {
  auto made = Template::parse(text(format("a text such as \"{{{}}}\"", names.at(1))), names);
  if (made) return std::move(*made);
  fail(made.error().message);
  return {};
}

Duration WordReader::duration() {
  const auto written = word("a duration such as 10s");
  const auto read = parse_duration(written);
  if (read && *read >= 0s && *read % 1ms == 0s) return *read;
  fail(format("expected whole milliseconds such as 250ms or 10s, found \"{}\"", written));
  return 1s;
}

std::int64_t WordReader::number() {
  constexpr std::int64_t most = 1'000'000;  // chosen
  const auto written = word("a number");
  const auto read = parse_number<std::int64_t>(written);
  if (read && *read >= 1 && *read <= most) return *read;
  fail(format("expected a number from 1 to {}, found \"{}\"", most, written));
  return 1;
}

void WordReader::fail_expected(std::string_view what, const std::vector<std::string>& choices) {
  if (problem_) return;
  const bool is_line_over = is_at_end() || words_[at_].text == "\n";
  const auto found = is_line_over ? "the end of the line" : format("\"{}\"", words_[at_].text);
  const auto hint =
      choices.empty() ? "" : suggestion(is_line_over ? "" : words_[at_].text, choices);
  problem_ = WordProblem{{},
                         format("expected {}, found {}{}", what, found, hint),
                         is_at_end() ? size_ : words_[at_].offset};
}

void WordReader::fail(std::string message) {
  if (!problem_)
    problem_ = WordProblem{{}, std::move(message), at_ == 0 ? 0 : words_[at_ - 1].offset};
}

}  // namespace logquake::streams
