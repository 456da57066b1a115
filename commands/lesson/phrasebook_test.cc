#include "commands/lesson/phrasebook.h"

#include <gtest/gtest.h>

namespace logquake::scenario {
namespace {

using Text = std::optional<std::string>;

const Phrasebook phrases(R"json({
  "{what...} ({count} times)": "{*what}({count}번)",
  "no {what...} for {time}": "{time} 동안 없던 것: {?what}",
  "{who...} sleeps": "{who}: 잠",
  "write": "쓰기"
})json");

TEST(Phrasebook, PutsInWhatItFound) {
  EXPECT_EQ(phrases.translation_of("all brokers sleeps"), Text("all brokers: 잠"));
}

TEST(Phrasebook, TranslatesPartsWhereItCan) {
  EXPECT_EQ(phrases.translation_of("no write for 25.022s"), Text("25.022초 동안 없던 것: 쓰기"));
  EXPECT_EQ(phrases.translation_of("no read for 400ms"), Text("400ms 동안 없던 것: read"));
}

TEST(Phrasebook, LeavesAloneWhatNeedsATranslationAndHasNone) {
  EXPECT_EQ(phrases.translation_of("write (3 times)"), Text("쓰기(3번)"));
  EXPECT_EQ(phrases.translation_of("read (3 times)"), Text());
}

TEST(Phrasebook, TakesOneWordForAPlainPlace) {
  EXPECT_EQ(phrases.translation_of("no write for a while"), Text());
  EXPECT_EQ(phrases.translation_of("write (some times)"), Text());
}

TEST(Phrasebook, KnowsWhatCommonCheckersSay) {
  EXPECT_EQ(korean_findings().translation_of("40 trial.ticked, expected at least 60"),
            Text("trial.ticked: 40. 60 이상이어야 합니다"));
}

}  // namespace
}  // namespace logquake::scenario
