#include "harness/steps/pace.h"

#include <gtest/gtest.h>

namespace logquake::scenario::pace_test {
namespace {

constexpr Pace::RealTime start;

TEST(Pace, FollowsTheRealClockAtItsSpeed) {
  Pace pace(parse_speed("10x").value(), start);

  EXPECT_EQ(pace.target(0s, start + 5ms, true), 50ms);
  EXPECT_EQ(pace.due(1s), start + 100ms);
}

TEST(Pace, DoesNotMakeUpForALongStandstill) {
  Pace pace({}, start);

  const auto reached = pace.target(0s, start + 1h, true);

  EXPECT_LT(reached, 1s);
  EXPECT_EQ(pace.target(reached, start + 1h + 1ms, true), reached + 1ms);
}

TEST(Pace, SkipsNoMoreThanItsRoom) {
  Pace pace(parse_speed("max-while-waiting").value(), start);

  EXPECT_EQ(pace.target(0s, start + 1ms, true), 1ms);
  EXPECT_EQ(pace.target(1ms, start + 1ms, true, 5ms), 6ms);
  EXPECT_EQ(pace.target(6ms, start + 3ms, true), 8ms);
  EXPECT_EQ(pace.skipped(), 5ms);
}

TEST(Pace, HurriesOnlyWithoutClientsAndNotForEver) {
  Pace pace(parse_speed("max-while-idle").value(), start);
  pace.note_interest(0s);

  EXPECT_EQ(pace.target(0s, start, true), 0s);
  EXPECT_GT(pace.target(0s, start, false), 0s);
  EXPECT_EQ(pace.target(Pace::longest_hurry, start, false), Pace::longest_hurry);
}

TEST(Pace, RefusesSpeedsThatAreNone) {
  for (const auto* text : {"", "x", "0x", "-1x", "fast", "1001x"})
    EXPECT_FALSE(parse_speed(text).ok()) << text;
}

}  // namespace
}  // namespace logquake::scenario::pace_test
