#include "scenarios/user_programs/plan/request_delay.h"

#include <gtest/gtest.h>

namespace logquake::scenario {
namespace {

TEST(RequestDelay, NeedsACopyAndALengthButNoPeer) {
  EXPECT_EQ(read_request_delay("api-1 to=db for=2s")->peer, "db");
  EXPECT_EQ(read_request_delay("api-1 for=2s")->peer, "");
  EXPECT_EQ(read_request_delay("api-1 for=2s")->length, 2s);
  for (const auto* wrong : {"", "api-1", "for=2s", "api-1 for=0s", "api-1 for=soon", "a b for=2s"})
    EXPECT_FALSE(read_request_delay(wrong)) << wrong;
}

}  // namespace
}  // namespace logquake::scenario
