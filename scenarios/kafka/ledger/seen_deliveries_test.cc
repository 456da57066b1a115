#include "scenarios/kafka/ledger/seen_deliveries.h"

#include <gtest/gtest.h>

namespace logquake::scenario::ledger {
namespace {

TEST(SeenDeliveries, TakeOnlyAMissingEarlierDeliveryOfTheSameLeaderForOvertaken) {
  SeenDeliveries seen;
  EXPECT_FALSE(seen.add_overtaken(0, 2));
  EXPECT_TRUE(seen.add_overtaken(0, 1));

  EXPECT_FALSE(seen.add_overtaken(0, 1));
  EXPECT_FALSE(seen.add_overtaken(0, 4));
  EXPECT_FALSE(seen.add_overtaken(1, 3));
}

}  // namespace
}  // namespace logquake::scenario::ledger
