#include "reports/story/way_story.h"

#include <gtest/gtest.h>

#include "reports/plain_text.h"
#include "reports/story/ways_testing.h"

namespace logquake::report {
namespace {

using testing::PipelineRun;

const Way& way_of(const WayTeller& teller, std::string_view name) {
  return *teller.ways().find(name).at(0);
}

TEST(WayStory, SaysWhatWasWaitedFor) {
  PipelineRun run;
  run.copy_twice();
  const WayTeller teller(run.report);

  const auto stops = teller.stops(way_of(teller, "shop.users 26"), 40);

  std::vector<std::string> waits;
  for (const auto& stop : stops) {
    if (!stop.wait) continue;
    waits.push_back(
        format("{} {} {}", stop.fact->kind, rounded_text(stop.wait->length), stop.wait->why));
    for (const auto* fact : stop.wait->meanwhile) waits.push_back(fact->kind);
  }
  EXPECT_EQ(waits,
            (std::vector<std::string>{
                "appended 28.0 s waits for broker-3, down from 4.000s to 30.000s", "elected"}));
}

TEST(WayStory, BlamesNobodyWhoWasHardlyAway) {
  PipelineRun run;
  run.state(1s, "zookeeper-1", "opened", R"("session":7)");
  run.turn(50s, "zookeeper-1", "paused");
  run.turn(55s, "zookeeper-1", "up");
  run.state(56s, "zookeeper-1", "opened", R"("session":7)");
  run.state(58s, "zookeeper-1", "opened", R"("session":7)");
  const WayTeller teller(run.report);

  const auto stops = teller.stops(way_of(teller, "0x7"), 40);

  ASSERT_EQ(stops.size(), 3U);
  ASSERT_TRUE(stops[1].wait);
  EXPECT_EQ(stops[1].wait->why, "zookeeper-1 is paused from 50.000s to 55.000s");
  EXPECT_FALSE(stops[2].wait) << "nothing explains it";
}

TEST(WayStory, NamesAFaultWhereNobodyIsAway) {
  PipelineRun run;
  run.state(1s, "database-1", "inserted", R"("table":"shop.users","key":"1")");
  run.state(9s, "connect-1", "read", R"("source":{"table":"shop.users","id":1})");
  run.report.faults = {{.sentence = "connect-1 is cut off from all others for 5s",
                        .when = "at 3s",
                        .at = Instant(3s),
                        .node = "connect-1",
                        .fact = {}}};
  const WayTeller teller(run.report);

  const auto stops = teller.stops(way_of(teller, "shop.users 1"), 40);

  ASSERT_EQ(stops.size(), 2U);
  ASSERT_TRUE(stops[1].wait);
  EXPECT_EQ(stops[1].wait->why, "at 3.000s connect-1 is cut off from all others for 5s");
}

TEST(WayStory, CountsWhereAThingIsMoreThanOnce) {
  PipelineRun run;
  run.copy_twice();
  const WayTeller teller(run.report);

  EXPECT_EQ(repetitions_of(way_of(teller, "shop.users 25")),
            "It is in copy.users twice (row 1, row 2) and in users-0 twice (4, 6).");
}

TEST(WayStory, KeepsWhatIsProvedAndBothEnds) {
  PipelineRun run;
  for (int at = 0; at < 30; ++at)
    run.state(Duration(at), at % 2 == 0 ? "a" : "b", "delivered", R"("partition":"p","offset":1)");
  const WayTeller teller(run.report);

  const auto stops = teller.stops(way_of(teller, "p 1"), 6, {sim::EventId(15)});

  ASSERT_EQ(stops.size(), 6U);
  EXPECT_EQ(stops.front().fact->id, sim::EventId(1));
  EXPECT_EQ(stops[2].fact->id, sim::EventId(15));
  EXPECT_EQ(stops[2].skipped, 12);
  EXPECT_EQ(stops.back().fact->id, sim::EventId(30));
}

TEST(WayStory, IsWrappedUnderItself) {
  PipelineRun run;
  run.copy_twice();
  const WayTeller teller(run.report);

  const auto text = way_text(teller.stops(way_of(teller, "shop.users 26"), 40), {.columns = 60});

  EXPECT_NE(text.find("\n           28.0 s: waits for broker-3, down from 4.000s to\n"),
            std::string::npos)
      << text;
  EXPECT_NE(text.find("\n  31.000s  broker-2    appended\n"), std::string::npos) << text;
}

}  // namespace
}  // namespace logquake::report
