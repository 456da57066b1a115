#include "models/scheduling/cron.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <string_view>

namespace logquake::scheduling {
namespace {

constexpr std::int64_t tuesday = 1'700'000'000'000;  // 2023-11-14T22:13:20Z

std::int64_t seconds_until(std::string_view text) {
  return (Cron::parse(text)->next(tuesday) - tuesday) / 1000;
}

TEST(Cron, FindsTheNextTime) {
  EXPECT_EQ(seconds_until("* * * * * *"), 1);
  EXPECT_EQ(seconds_until("20 * * * * ?"), 60);
  EXPECT_EQ(seconds_until("5/20  10-14 * * * *"), 5);
  EXPECT_EQ(seconds_until("@daily"), 6400);
  EXPECT_EQ(seconds_until("0 0 0 * * sat,7"), 6400 + 3 * 86'400);
  EXPECT_EQ(seconds_until("0 0 0 29 FEB *"), 6400 + 106 * 86'400);
}

TEST(Cron, SaysWhatIsWrong) {
  EXPECT_EQ(Cron::parse("0 60 * * * *").error().message,
            "the minute: expected *, or numbers and ranges from 0 to 59, found \"60\"");
  for (const auto* text : {"* * * * *", "*/0 * * * * *", "0 0 0 30 2 *", "0 0 0 L * *",
                           "5-1 * * * * *", ", * * * * *"})
    EXPECT_FALSE(Cron::parse(text)) << text;
}

TEST(Cron, CountsWeekdaysAsSpringDoes) {
  constexpr std::int64_t wednesday = 6400;
  EXPECT_EQ(seconds_until("0 0 0 * * SAT-SUN"), wednesday + 3 * 86'400);
  EXPECT_EQ(seconds_until("0 0 0 * * SUN-TUE"), wednesday + 4 * 86'400);
  EXPECT_EQ(seconds_until("0 0 0 * * 7-1"), wednesday + 4 * 86'400);
  EXPECT_EQ(seconds_until("0 0 0 * * SUN/2"), wednesday + 4 * 86'400);
  EXPECT_EQ(seconds_until("0 0 0 * * */2"), wednesday);
}

}  // namespace
}  // namespace logquake::scheduling
