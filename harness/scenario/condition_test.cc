#include "harness/scenario/condition.h"

#include <gtest/gtest.h>

namespace logquake::scenario::condition_test {
namespace {

Sight sight() {
  return {{"Partitions",
           {"partition", "leader", "isr", "end"},
           {{{"t-0", "broker-3", "broker-3, broker-1", "12"}}, {{"t-1", "none", "", "0"}}}}};
}

bool holds(const std::string& text) { return parse_condition(text).value().look_at(sight()).holds; }

TEST(Condition, ComparesNumbersNamesAndHowManyThereAre) {
  for (const auto* text : {"isr of t-0 = 2", "ISR of t-0==2", "isr of t-0 < 3", "end of t-0 >= 12",
                           "end of t-0 > 9", "end of t-0 != 1", "leader of t-0 = broker-3",
                           "leader of t-0 != broker-1", "isr of t-1 = 0 within 5s"})
    EXPECT_TRUE(holds(text)) << text;
  for (const auto* text : {"isr of t-0 = 3", "end of t-0 > 12", "end of t-0 != 12",
                           "end of t-0 <= 11", "leader of t-1 != none", "end of t-2 != 1"})
    EXPECT_FALSE(holds(text)) << text;
}

TEST(Condition, RefusesWhatSaysNothing) {
  for (const auto* text :
       {"", "isr", "isr of t-0", "isr of t-0 =", "isr t-0 = 3", "isr of t-0 => 3", "irs of t-0 = 3",
        "leader of t-0 > broker-1", "isr of t-0 = 3 within soon"}) {
    const auto condition = parse_condition(text);
    EXPECT_FALSE(condition && check_column(*condition, sight())) << text;
  }
}

}  // namespace
}  // namespace logquake::scenario::condition_test
