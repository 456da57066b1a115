#include "commands/lesson/bilingual.h"

#include <gtest/gtest.h>

namespace logquake::scenario {
namespace {

TEST(Language, IsReadFromCodesAndLocales) {
  EXPECT_EQ(language_named("ko"), Language::korean);
  EXPECT_EQ(language_named("ko_KR.UTF-8"), Language::korean);
  EXPECT_EQ(language_named("en_GB"), Language::english);
  EXPECT_EQ(language_named("C.UTF-8"), std::nullopt);
  EXPECT_EQ(language_named(""), std::nullopt);
}

TEST(Sentences, AreCountedOutsideOfCode) {
  EXPECT_EQ(count_sentences("One. Two? `a. b` three"), 3);
  EXPECT_EQ(count_sentences("버전 3.0부터 그렇습니다. 끝."), 2);
  EXPECT_EQ(count_sentences(""), 0);
}

TEST(QuotedCode, IsWhatStandsBetweenBackticks) {
  EXPECT_EQ(quoted_code("`acks=1`이면 `all`"), (std::vector<std::string>{"acks=1", "all"}));
  EXPECT_TRUE(quoted_code("a lonely ` one").empty());
}

}  // namespace
}  // namespace logquake::scenario
