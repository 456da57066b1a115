// After healing a slow run goes on, and a stalled one is violated and says who waits.
#include <gtest/gtest.h>

#include <string>

#include "scenarios/platform/service_runs/pipelines_testing.h"

namespace logquake::scenario::runs {
namespace {

/// A group that needs so long for each of twenty records, and has five seconds after the load.
Played with_slow_group(std::string_view processing) {
  return Played("length = \"5s\"\nsettle = \"5s\"\n" + one_broker + twenty_orders +
                format(R"(
[[workload]]
type = "consume"
group = "billing"
topics = ["orders"]
processing = "{}"
properties = "max.poll.records=1\nauto.commit.interval.ms=100"
)",
                       processing));
}

TEST(Patience, LetsARunGoOnWhileItsBacklogShrinks) {
  const auto run = with_slow_group("2s");

  EXPECT_EQ(run.trouble(), "");
  EXPECT_GT(run.report.simulated, 40s);
}

TEST(Patience, DoesNotBlameARunThatIsStillCatchingUp) {
  const Played run("length = \"5s\"\nsettle = \"1s\"\n" + one_broker + R"(
[[workload]]
type = "produce"
topic = "orders"
[[workload]]
type = "consume"
topics = ["orders"]
processing = "200ms"
properties = "max.poll.records=1"
)");

  EXPECT_EQ(run.report.verdict, report::Verdict::unknown);
  EXPECT_TRUE(has(run.trouble(), "still catching up")) << run.trouble();
}

TEST(Patience, NamesTheLagOfAStalledGroup) {
  const auto run = with_slow_group("4m");

  ASSERT_EQ(run.report.verdict, report::Verdict::violated);
  EXPECT_TRUE(has(run.report.violations.front().detail,
                  "lag of group billing behind topic orders: 20 of 20"));
}

}  // namespace
}  // namespace logquake::scenario::runs
