#include "reports/story/clues.h"

#include <gtest/gtest.h>

#include <string>

#include "sim/trace/kernel_facts.h"

namespace logquake::report {
namespace {

TEST(Clues, NameTheFilesThatAPowerLossTook) {
  RunReport run;
  for (const auto& loss : {sim::NodeLostPower{"idle-1"},
                           sim::NodeLostPower{"broker-1", 1, 0, {"a.log from byte 4 of 9"}}})
    run.facts.push_back(
        {.at = Instant(1s), .kind = "node.lost-power", .sentence = loss.sentence()});

  const auto clues = clues_of(run, Instant(2s));

  ASSERT_EQ(clues.size(), 1U);
  EXPECT_TRUE(clues[0].ends_with("it loses a.log from byte 4 of 9")) << clues[0];
}

TEST(Clues, CountARequestThatIsRefusedAgainAndAgain) {
  RunReport run;
  for (int second = 1; second <= 6; ++second) {
    for (const char* text : {"orders-0, FENCED_LEADER_EPOCH", "orders-0: 2 records"})
      run.messages.push_back({.at = Instant(second * 1s),
                              .from = "broker-1",
                              .to = "broker-2",
                              .name = "Fetch",
                              .text = text,
                              .answers = sim::EventId(1)});
  }

  const auto clues = clues_of(run, Instant(9s));

  ASSERT_EQ(clues.size(), 1U);
  EXPECT_TRUE(clues[0].starts_with("6 times"));
  EXPECT_TRUE(
      clues[0].ends_with("broker-1 refuses Fetch from broker-2: orders-0, FENCED_LEADER_EPOCH"));
  EXPECT_TRUE(clues_of(run, Instant(3s)).empty());
}

TEST(Clues, NameATaskUntilAnotherWorkerStartsIt) {
  const std::string task = R"({"connector":"sink","task":0})";
  RunReport run;
  run.facts = {
      {.at = Instant(1s), .node = "connect-1", .kind = "connect.task-started", .fields_json = task},
      {.at = Instant(2s), .node = "connect-1", .kind = "node.crashed", .state = "down"},
      {.at = Instant(30s),
       .node = "connect-2",
       .kind = "connect.task-started",
       .fields_json = task}};

  EXPECT_TRUE(clues_of(run, Instant(20s)).at(0).starts_with("Task sink-0 has had no owner since"));
  EXPECT_TRUE(clues_of(run, Instant(40s)).empty());
}

}  // namespace

}  // namespace logquake::report
