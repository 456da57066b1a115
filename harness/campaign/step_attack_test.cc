#include "harness/campaign/step_attack.h"

#include <gtest/gtest.h>

#include <set>

namespace logquake::scenario::step_attack_test {
namespace {

using Keys = std::set<std::string_view>;
using Kind = RunStep::Kind;
using enum FaultFamily;

/// Many attacks on a step of a-1 at 30 s, in a group of three.
struct Drawn {
  std::set<FaultFamily> families;
  Kind kind = Kind::event;
  std::vector<std::string> spared{};
  std::vector<NodeOutage> outages{};
  FailoverTimes failovers{};

  std::vector<sim::FaultPlan> plans() const {
    FaultTargets targets;
    for (const auto* node : {"a-1", "a-2", "a-3"}) targets.nodes.push_back({node, "a", spared});
    const RunStep step{kind, "a.step", "a-1", kind == Kind::request ? "a-2" : "", 30s};
    const FaultMix mix{families};
    sim::Random random(1);
    std::vector<sim::FaultPlan> all(200);
    for (auto& plan : all) plan = draw_attack(step, {mix, targets, outages, failovers}, random);
    return all;
  }

  Keys keys() const {
    Keys all;
    for (const auto& plan : plans()) {
      for (const auto& step : plan.steps) all.insert(key_of(step.what));
    }
    return all;
  }
};

Keys drawn(const Drawn& attacks) { return attacks.keys(); }

TEST(StepAttack, ComesFromTheFamiliesOfTheMix) {
  EXPECT_EQ(drawn({{crash}}), (Keys{"pause", "power_loss", "process_crash", "restart"}));
  EXPECT_EQ(drawn({{aimed}, Kind::write}), (Keys{"isolate", "pause", "process_crash", "restart"}));
  EXPECT_EQ(drawn({{FaultFamily::clock}}), Keys{});
}

TEST(StepAttack, FitsTheKindOfStep) {
  const std::set mix{network, disk, damage, slowness, hold};

  EXPECT_EQ(drawn({mix, Kind::probe}), Keys{"isolate"});
  EXPECT_EQ(drawn({mix, Kind::yield}), (Keys{"hold", "isolate"}));
  EXPECT_EQ(drawn({mix, Kind::write}), (Keys{"fail_write", "isolate"}));
  EXPECT_EQ(drawn({mix, Kind::sync}), (Keys{"fail_sync", "isolate", "stall_disk"}));
  EXPECT_EQ(drawn({mix, Kind::request}), (Keys{"isolate", "lose_reply", "stall"}));
}

TEST(StepAttack, LeavesSparedNodesAlone) {
  EXPECT_EQ(drawn({{crash}, Kind::write, {"power_loss"}}),
            (Keys{"pause", "process_crash", "restart"}));
  for (const auto kind : {Kind::yield, Kind::write, Kind::sync, Kind::request})
    EXPECT_EQ(
        drawn({{crash, network, disk, damage, hold, moment}, kind, {"crash", "network", "disk"}}),
        Keys{});
}

TEST(StepAttack, KeepsAMajorityUpUnlessTheMixDoesNot) {
  const NodeOutage soon{"a-2", "a", 33s, 40s};
  const NodeOutage long_ago{"a-2", "a", 10s, 20s};

  EXPECT_EQ(drawn({.families = {crash}, .outages = {soon}}), Keys{});
  EXPECT_TRUE(drawn({.families = {crash}, .outages = {long_ago}}).contains("process_crash"));
  EXPECT_TRUE(drawn({.families = {moment}, .outages = {soon}}).contains("process_crash"));
}

TEST(StepAttack, HoldsATaskUntilItsNodeIsBackFromAFailover) {
  auto plans =
      Drawn{.families = {network, hold}, .kind = Kind::yield, .failovers = {{"a", 45s}}}.plans();
  std::erase_if(plans, [](const auto& plan) { return plan.steps.size() != 2; });

  ASSERT_FALSE(plans.empty());
  for (const auto& plan : plans) {
    const auto isolation = std::get<sim::Isolate>(plan.steps[1].what).duration;
    EXPECT_GT(isolation, 45s);
    EXPECT_GT(std::get<sim::Hold>(plan.steps[0].what).duration, isolation);
  }
}

}  // namespace
}  // namespace logquake::scenario::step_attack_test
