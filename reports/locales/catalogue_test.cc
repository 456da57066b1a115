#include "reports/locales/catalogue.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "reports/locales/html_phrase.h"
#include "reports/locales/phrase_json.h"
#include "reports/plain_text.h"
#include "reports/secrets/hidden_passwords.h"
#include "sim/base/phrase.h"

namespace logquake::report {
namespace {

const Catalogue& small_catalogue() {
  static const Catalogue catalogue(R"(# A comment with a "quote".
msgid ""
msgstr "Language: ko\n"

msgid "{} lost {}"
msgstr "{1}을(를) "
"{0}이(가) 잃었습니다"

msgid "the leader"
msgstr "리더"

msgid "{} row"
msgstr "{0}행"

msgctxt "event"
msgid "the leader"
msgstr "다른 문맥"
)");
  return catalogue;
}

TEST(Catalogue, TranslatesTheTemplateAndEachArgumentAndPicksTheParticles) {
  const Phrase phrase("{} lost {}", Phrase("the leader"), counted(1200, "row"));

  EXPECT_EQ(phrase.text(), "the leader lost 1,200 rows");
  EXPECT_EQ(small_catalogue().render(phrase), "1,200행을 리더가 잃었습니다");
  EXPECT_TRUE(small_catalogue().missing(phrase).empty());
}

TEST(Catalogue, LeavesAUsersTextAloneEvenIfItEqualsATemplate) {
  const std::string name = "the leader";

  EXPECT_EQ(small_catalogue().render(Phrase("{}: {}", name, Phrase("the leader"))),
            "the leader: 리더");
  EXPECT_EQ(small_catalogue().render(Phrase::translatable("{} row")), "{} row");
}

TEST(Catalogue, KeepsAPartWithoutATranslationInEnglishAndListsIt) {
  const Phrase phrase("{}; {}", Phrase("{} is down", Phrase("the leader")), Phrase("the leader"));

  EXPECT_EQ(small_catalogue().render(phrase), "the leader is down; 리더");
  EXPECT_EQ(small_catalogue().missing(phrase), std::vector<std::string>{"{} is down"});
}

TEST(Catalogue, NeedsNoTranslationForASettingOrForSql) {
  for (const auto* same : {"acks=all", "max.poll.interval.ms", "lockAtLeastFor", "STOP SLAVE"})
    EXPECT_TRUE(small_catalogue().missing(same).empty()) << same;
  for (const auto* english : {"sessions", "Timeline", "Done.", "acks=all again"})
    EXPECT_FALSE(small_catalogue().missing(english).empty()) << english;
}

TEST(Catalogue, TranslatesAStoredPhraseAsItDoesTheOriginal) {
  const auto phrase = Phrase("{} lost {}", Phrase("the leader"), counted(2, "row")).spelt("Lost");

  const auto read = phrase_of_json(phrase_json(phrase));

  EXPECT_EQ(read.text(), "Lost");
  EXPECT_EQ(small_catalogue().render(read), small_catalogue().render(phrase));
}

TEST(Catalogue, GetsNoArgumentThatHasASecret) {
  const Secrets secrets(std::vector<std::string_view>{"password=root"});

  const auto hidden = secrets.hide(Phrase("it sent password={}", std::string("root")));

  EXPECT_EQ(phrase_json(hidden), "it sent password=****");
  EXPECT_EQ(secrets.hide(Phrase("the leader")).pattern(), "the leader");
}

TEST(HtmlPhrase, EscapesBothLanguages) {
  EXPECT_EQ(html_phrase(Phrase("topic {}", std::string("<\">"))),
            R"(<span data-ko="&lt;&quot;&gt; 토픽">topic &lt;&quot;&gt;</span>)");
}

}  // namespace
}  // namespace logquake::report
