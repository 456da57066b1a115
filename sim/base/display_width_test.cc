#include "sim/base/display_width.h"

#include <gtest/gtest.h>

namespace logquake {
namespace {

TEST(DisplayWidth, CountsAHangulSyllableAsTwoColumns) {
  EXPECT_EQ(display_width("lag"), 3U);
  EXPECT_EQ(display_width("지연(lag)"), 9U);
  EXPECT_EQ(display_width("·é"), 2U);
}

TEST(DisplayWidth, AlignsWhatStandsBelowEachOther) {
  EXPECT_EQ(filled("확인", 6), "확인  ");
  EXPECT_EQ(filled("see it", 6), "see it");
  EXPECT_EQ(at_both_ends("7", "정족수", 10), "7   정족수");
}

TEST(DisplayWidth, BreaksLinesBeforeTheyAreTooWide) {
  EXPECT_EQ(broken_at("리더가 죽은 뒤", 9, "  "), "리더가\n  죽은 뒤");
  EXPECT_EQ(broken_at("one\ntwo", 20, ""), "one two");
  EXPECT_EQ(broken_at("one two", 8, "", 5), "one\ntwo");
}

}  // namespace
}  // namespace logquake
