// The product decides by values, and never by matching a sentence that it has written itself.
#include <algorithm>
#include <array>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "source_rules/rules.h"

namespace logquake::source_rules {
namespace {

constexpr auto product_folders =
    std::to_array<std::string_view>({"app/", "commands/", "harness/", "importers/", "loader/",
                                     "models/", "reports/", "scenarios/", "sim/"});

// Tests may match any text.
constexpr auto test_paths =
    std::to_array<std::string_view>({"_test.", "_tests/", "testing", "test_guest"});

constexpr auto matching_functions = std::to_array<std::string_view>(
    {"starts_with", "ends_with", "find", "rfind", "has", "has_match", "captured", "all_matches",
     "replaced", "mentions"});

// Phrases that the product writes and may still match.
constexpr auto matchable_phrases = std::to_array<std::string_view>({
    " not read ",                 // [covers] is a stored format that has only texts
    " logquake journal ",         // the first line of a stored file
    " model name ",               // /proc/cpuinfo
    " npm run ",                  // in users' commands
    " db upgrade ",               // likewise
    " Caused by ",                // Java's stack traces
    " syntax error at or near ",  // PostgreSQL's parser
});

enum class Use : std::uint8_t { written, searched, compared };

struct Literal {
  int line = 0;
  Use use = Use::written;
  std::string text{};  // of adjacent literals too, with its escapes
};

bool is_product(std::string_view path) {
  for (const auto part : test_paths) {
    if (path.find(part) != std::string_view::npos) return false;
  }
  return std::ranges::any_of(product_folders,
                             [path](std::string_view each) { return path.starts_with(each); });
}

bool is_string(const Token& token) { return token.text.ends_with('"'); }

std::string_view content_of_string(std::string_view literal) {
  if (literal.starts_with('"')) return literal.substr(1, literal.size() - 2);
  const auto begin = literal.find('(') + 1;
  return literal.substr(begin, literal.rfind(')') - begin);
}

std::vector<Literal> literals_of(const SourceFile& file) {
  const auto tokens = tokens_with_strings_of(file);
  std::vector<Literal> literals;
  std::vector<std::string_view> calls;  // the word before each open parenthesis
  for (std::size_t at = 2; at < tokens.size(); ++at) {
    const auto& token = tokens[at];
    if (token.text == "(") calls.push_back(tokens[at - 1].text);
    if (token.text == ")" && !calls.empty()) calls.pop_back();
    if (!is_string(token)) continue;
    if (literals.empty() || !is_string(tokens[at - 1])) {
      const bool is_compared =
          tokens[at - 1].text == "=" && (tokens[at - 2].text == "=" || tokens[at - 2].text == "!");
      const bool is_searched = !calls.empty() && contains(matching_functions, calls.back());
      literals.push_back({token.line, is_compared   ? Use::compared
                                      : is_searched ? Use::searched
                                                    : Use::written});
    }
    literals.back().text += content_of_string(token.text);
  }
  return literals;
}

bool is_small_letter(char c) { return c >= 'a' && c <= 'z'; }

/// The runs of words between punctuation, escapes and the operators of a regular expression. Each
/// has a blank at both ends. Capitals are left out, because SQL and other languages' keywords are
/// no wording.
std::vector<std::string> phrases_of(std::string_view text) {
  std::vector<std::string> phrases{" "};
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool is_initial =
        text[at] >= 'A' && text[at] <= 'Z' && at + 1 < text.size() && is_small_letter(text[at + 1]);
    if (is_small_letter(text[at]) || is_initial) {
      phrases.back() += text[at];
      continue;
    }
    if (!phrases.back().ends_with(' ')) phrases.back() += ' ';
    if (text[at] != ' ' && phrases.back().size() > 1) phrases.emplace_back(" ");
    if (text[at] == '\\') ++at;
  }
  if (!phrases.back().ends_with(' ')) phrases.back() += ' ';
  return phrases;
}

bool is_sentence_part(const std::string& phrase, Use use) {
  const auto words = std::ranges::count(phrase, ' ') - 1;
  // A whole value of two words is a label, such as the state "shutting down".
  return words >= (use == Use::compared ? 3 : 2) && !contains(matchable_phrases, phrase);
}

/// Models reproduce real systems' errors, in which a search is as good as in the originals.
bool may_be_real_error(std::string_view path, std::string_view phrase) {
  return path.starts_with("models/") && path.find("facts.") == std::string_view::npos &&
         phrase.find("modelled") == std::string_view::npos;
}

struct Wording {
  std::string path;
  std::string all{};  // the phrases that the file writes, one a line
  std::string own{};  // without those of real systems

  void add(const std::string& text) {
    // A regular expression that is matched elsewhere.
    if (text.find('|') != std::string::npos || text.find("(?") != std::string::npos) return;
    for (const auto& phrase : phrases_of(text)) {
      all += phrase + "\n";
      if (!may_be_real_error(path, phrase)) own += phrase + "\n";
    }
  }
  bool has_phrase(const std::string& phrase, Use use) const {
    return (use == Use::compared ? all : own).find(phrase) != std::string::npos;
  }
};

}  // namespace

Problems check_wording(const Sources& files) {
  std::vector<Wording> wordings;
  std::vector<std::pair<std::string, Literal>> matches;
  for (const auto& file : files) {
    if (!is_product(file.path)) continue;
    auto& wording = wordings.emplace_back(Wording{file.path});
    for (auto& literal : literals_of(file)) {
      if (literal.use == Use::written) {
        wording.add(literal.text);
      } else {
        matches.emplace_back(file.path, std::move(literal));
      }
    }
  }

  Problems problems;
  for (const auto& [path, literal] : matches) {
    const auto use = literal.use;
    for (const auto& phrase : phrases_of(literal.text)) {
      if (!is_sentence_part(phrase, use)) continue;
      const auto writer = std::ranges::find_if(
          wordings, [&](const Wording& each) { return each.has_phrase(phrase, use); });
      if (writer == wordings.end()) continue;
      problems.push_back({path, literal.line,
                          format("matches \"{}\", which {} writes: have the writer supply a value, "
                                 "or, if the text is a real system's, make it a named constant",
                                 phrase.substr(1, phrase.size() - 2), writer->path)});
    }
  }
  return problems;
}

}  // namespace logquake::source_rules
