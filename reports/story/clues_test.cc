#include "reports/story/clues.h"

#include <gtest/gtest.h>

#include <string>

#include "reports/account.h"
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

TEST(Clues, NameTheRepeatedTroubleThatHadBegun) {
  RunReport run;
  const Trouble refused{.first = {.at_ns = Duration(4s).count(),
                                  .node = "broker-2",
                                  .sentence = "orders-0: FENCED_LEADER_EPOCH",
                                  .count = 6}};
  run.account = std::make_shared<Account>(Account{.troubles = {refused}});

  const auto clues = clues_of(run, Instant(9s));

  ASSERT_EQ(clues.size(), 1U);
  EXPECT_TRUE(clues[0].starts_with("6 like this")) << clues[0];
  EXPECT_TRUE(clues[0].contains("FENCED_LEADER_EPOCH")) << clues[0];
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
