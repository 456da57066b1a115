#include "sim/base/phrase.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace logquake {
namespace {

TEST(Phrase, KeepsItsTemplateAndArgumentsBesideItsText) {
  const Phrase phrase("broker {} waits {} for {}", 2, 1500ms, Phrase("its leader"));

  EXPECT_EQ(phrase.text(), "broker 2 waits 1.5s for its leader");
  EXPECT_EQ(phrase.pattern(), "broker {} waits {} for {}");
  ASSERT_EQ(phrase.arguments().size(), 3U);
  EXPECT_EQ(phrase.arguments()[0].pattern(), "");
  EXPECT_EQ(phrase.arguments()[1].pattern(), "{}s");
  EXPECT_EQ(phrase.arguments()[2].pattern(), "its leader");
}

TEST(Phrase, NeverTakesAStringForATemplate) {
  const std::string name = "orders {}";

  EXPECT_EQ(Phrase(name).pattern(), "");
  EXPECT_EQ(Phrase("topic {}", name).text(), "topic orders {}");
  EXPECT_EQ(Phrase("topic {}", name).arguments()[0].pattern(), "");
}

TEST(Phrase, KeepsThePartsOfAConcatenation) {
  const auto both = Phrase("one") + Phrase(" and {}", 2);

  EXPECT_EQ(both.text(), "one and 2");
  ASSERT_EQ(both.arguments().size(), 2U);
  EXPECT_EQ(both.arguments()[1].pattern(), " and {}");
  EXPECT_EQ((Phrase() + Phrase("one") + "").pattern(), "one");
}

TEST(Phrase, KeepsItsTemplateUnderAnotherSpelling) {
  const auto capital = Phrase("data loss").spelt("Data loss");

  EXPECT_EQ(capital.text(), "Data loss");
  EXPECT_EQ(capital.pattern(), "data loss");
}

TEST(Phrase, JoinsAListOfAnyLength) {
  const std::vector<Phrase> parts{"a", "b", "c"};

  EXPECT_EQ(joined(parts, "; "), "a; b; c");
  EXPECT_EQ(joined(std::span(parts).first(1)).pattern(), "a");
  EXPECT_EQ(joined(std::span(parts).first(0)), "");
}

}  // namespace
}  // namespace logquake
