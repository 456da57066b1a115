#include "harness/steps/client_deadlines.h"

#include <gtest/gtest.h>

namespace logquake::scenario::client_deadlines_test {
namespace {

using enum ClientDeadline::Change;

TEST(ClientDeadlines, LeaveHalfOfTheShortestTimeoutSinceItsRenewal) {
  ClientDeadlines deadlines;
  deadlines.note({renew, "group a", "one", 10s}, {0s});
  deadlines.note({renew, "group b", "one", 45s}, {0s});
  EXPECT_EQ(deadlines.room({1s}), 4s);

  deadlines.note({renew, "group a", "one"}, {3s});
  EXPECT_EQ(deadlines.room({3s}), 5s);

  deadlines.note({end, "group a", "one"}, {3s});
  EXPECT_EQ(deadlines.room({3s}), 19500ms);
}

TEST(ClientDeadlines, CountATransactionFromItsFirstRequest) {
  ClientDeadlines deadlines;
  deadlines.note({end, "transaction t", "", 60s}, {0s});
  EXPECT_EQ(deadlines.room({1s}), Duration::max());

  deadlines.note({begin, "transaction t"}, {10s});
  deadlines.note({begin, "transaction t"}, {30s});
  EXPECT_EQ(deadlines.room({30s}), 10s);
}

TEST(ClientDeadlines, ForgetOnlyAClientThatWasSilentInRealTime) {
  ClientDeadlines deadlines;
  deadlines.note({renew, "group a", "one", 10s}, {0s});

  EXPECT_EQ(deadlines.room({.now = 14s, .skipped = 5s}), 0s);
  EXPECT_EQ(deadlines.room({.now = 16s, .skipped = 5s}), Duration::max());
}

}  // namespace
}  // namespace logquake::scenario::client_deadlines_test
