// These tests list the templates that lack Korean, and the entries that nothing uses.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <set>
#include <string>
#include <vector>

#include "reports/locales/catalogue.h"
#include "sim/base/phrase.h"
#include "source_rules/source_file.h"

namespace logquake::source_rules {
namespace {

using Texts = std::set<std::string>;

class Translations : public testing::Test {
 protected:
  Translations() {
    for (const auto& file : load_sources(LOGQUAKE_SOURCE_DIR)) {
      if (file.path.find("_test") == std::string::npos && !file.path.ends_with("trial_kit.cc"))
        add_literals(tokens_with_strings_of(file));
    }
  }

  Texts literals_;
  Texts templates_;

 private:
  void add_literals(const std::vector<Token>& tokens) {
    std::vector<std::string_view> declaration;  // the tokens since the last semicolon
    for (std::size_t at = 0; at < tokens.size(); ++at) {
      if (tokens[at].text == ";") declaration.clear();
      declaration.push_back(tokens[at].text);
      if (!tokens[at].text.starts_with('"')) continue;
      auto text = content_of(tokens[at].text);
      while (tokens[at + 1].text.starts_with('"')) text += content_of(tokens[++at].text);
      if (is_template(declaration, text)) templates_.insert(text);
      literals_.insert(std::move(text));
    }
  }

  /// Whether the last token is the template of a phrase, or a text of an excuse or a cause that
  /// reports show. A text without a blank is the name of a setting there.
  static bool is_template(const std::vector<std::string_view>& tokens, const std::string& text) {
    const auto count = tokens.size();
    if (count > 2 && tokens[count - 3] == "Phrase" && tokens[count - 2] == "(") return true;
    const auto field = std::ranges::count(tokens, ",");
    const auto declares = [&tokens](std::string_view type) {
      const std::array<std::string_view, 2> start{"constexpr", type};
      return std::search(tokens.begin(), tokens.end(), start.begin(), start.end()) != tokens.end();
    };
    return text.find(' ') != std::string::npos && text.find('=') == std::string::npos &&
           ((declares("Excuse") && (field == 2 || field == 3)) ||
            (declares("CauseEntry") && field == 1));
  }

  static std::string content_of(std::string_view literal) {
    std::string text;
    for (std::size_t at = 1; at + 1 < literal.size(); ++at) {
      const bool is_escape = literal[at] == '\\';
      if (is_escape) ++at;
      text += is_escape && literal[at] == 'n' ? '\n' : literal[at];
    }
    return text;
  }
};

/// Returns the words of the files that have texts to translate, without the signs of comments.
std::string words_of_data_files() {
  std::vector<std::filesystem::path> paths{LOGQUAKE_SOURCE_DIR + "/docs/spec/clauses.md"};
  for (const auto* folder : {"/scenarios/lessons", "/scenarios/library"}) {
    for (const auto& entry : std::filesystem::directory_iterator(LOGQUAKE_SOURCE_DIR + folder)) {
      if (entry.is_regular_file()) paths.push_back(entry.path());
    }
  }
  std::string words;
  for (const auto& path : paths) {
    std::ifstream file(path);
    for (std::string word; file >> word;) words += word == "#" ? "" : word + " ";
  }
  return words;
}

TEST_F(Translations, CoverEveryTemplate) {
  Texts lacking;
  for (const auto& each : templates_) {
    for (auto& pattern : report::korean().missing(Phrase::translatable(each)))
      lacking.insert(std::move(pattern));
  }

  EXPECT_GT(templates_.size(), 1000U);
  EXPECT_EQ(lacking, Texts());
}

TEST_F(Translations, AreAllUsed) {
  const auto data = words_of_data_files();
  Texts unused;
  for (const auto& [id, translation] : report::korean().entries()) {
    // counted() and durations put "{}" before a noun or a unit.
    const bool is_amount = id.starts_with("{}") && id.find('{', 1) == std::string::npos;
    const auto word = is_amount ? id.substr(id.find_last_of(" }") + 1) : id;
    const auto ends_with_word = [&word](const std::string& each) { return each.ends_with(word); };
    if (!literals_.contains(id) && data.find(id) == std::string::npos &&
        !(is_amount && std::ranges::any_of(literals_, ends_with_word)))
      unused.insert(id);
  }

  EXPECT_EQ(unused, Texts());
}

TEST(KoreanCatalogue, UsesOnlyArgumentsThatTheTemplatesHave) {
  for (const auto& [id, translation] : report::korean().entries()) {
    const auto count = static_cast<std::size_t>(std::ranges::count(id, '{'));
    const std::vector<Phrase> arguments(count, std::string("x"));

    EXPECT_NO_THROW((void)Phrase::filled(translation, arguments)) << id;
  }
}

// The table of reports/locales/README.md has the terms in its second column, and their rejected
// synonyms in its third.
TEST(KoreanCatalogue, HasOneTermForOneThing) {
  std::vector<std::string> synonyms;
  std::ifstream page(LOGQUAKE_SOURCE_DIR + "/reports/locales/README.md");
  for (std::string line; std::getline(page, line);) {
    const auto end = line.rfind("~~");
    if (end != std::string::npos)
      synonyms.push_back(line.substr(line.find("~~") + 2, end - line.find("~~") - 2));
  }
  ASSERT_FALSE(synonyms.empty());

  const auto data = words_of_data_files();
  for (const auto& each : synonyms) EXPECT_EQ(data.find(each), std::string::npos) << each;

  for (const auto* context :
       {"", "event", "state", "subject", "value", "report", "scene", "playground"}) {
    for (const auto& [id, translation] : report::korean().entries(context)) {
      for (const auto& each : synonyms) EXPECT_EQ(translation.find(each), std::string::npos) << id;
    }
  }
}

}  // namespace
}  // namespace logquake::source_rules
