#include "commands/advise/harder_scenarios.h"

#include <gtest/gtest.h>

#include "harness/scenario/trial_testing.h"

namespace logquake::scenario::advice::harder_scenarios_test {
namespace {

const std::string ticks =
    "length = \"10s\"\n[[workload]]\ntype = \"ticks\"\nevery = \"50ms\"\ncount = 30\n";

Value longer(const std::string& faults) {
  const auto scenario = trial(ticks + faults);
  return with_longer_faults(scenario.document, scenario.plan, scenario.length);
}

const Value& first(const Value& document, std::string_view list) {
  return document.find(list)->elements().front();
}

TEST(HarderScenarios, MakeAFaultTenTimesAsLongAndKeepTheTimeAfterIt) {
  const auto harder =
      longer("[[fault]]\nat = \"1s\"\npause = { node = \"trial-1\", for = \"2s\" }\n");
  EXPECT_EQ(first(harder, "fault").find("pause")->find("for")->text(), "20s");
  EXPECT_EQ(harder.find("length")->text(), "28s");
}

TEST(HarderScenarios, DelayARestart) {
  const auto harder = longer(
      "[[fault]]\nat = \"1s\"\nprocess_crash.node = \"trial-1\"\n"
      "[[fault]]\nat = \"3s\"\nrestart.node = \"trial-1\"\n");
  EXPECT_EQ(harder.find("fault")->elements().back().find("at")->text(), "21s");
}

TEST(HarderScenarios, LeaveAScenarioWithoutFaultsAsItIs) {
  EXPECT_TRUE(longer("") == trial(ticks).document);
}

TEST(HarderScenarios, SendTenTimesAsMuchInTheSameTime) {
  const auto harder = with_more_load(trial(ticks).document);
  EXPECT_EQ(first(harder, "workload").find("every")->text(), "5ms");
  EXPECT_EQ(first(harder, "workload").find("count")->integer(), 300);
}

}  // namespace
}  // namespace logquake::scenario::advice::harder_scenarios_test
